/** A full chalkboard above the reads that filled it, and one more menu that doesn't fit. */
import type { Eviction } from "../../../protocols/caching/eviction.ts";
import { Arrow, At, Chip, Mark, type Drawing, type PictureProps } from "../kit/index.ts";
import { Chalkboard, Dish, Hall } from "./parts/Props.tsx";

function Menu({ day, dish, size }: Eviction["next"] & { size: number }) {
  return (
    <>
      <Dish dish={dish} size={size} />
      <Chip y={0.5 * size + 14} text={day} size={size > 60 ? 17 : 13} />
    </>
  );
}

function Picture({ facts: { reads, next }, width, height }: PictureProps<Eviction>) {
  const stored = reads.filter(({ day }, i) => reads.findIndex((one) => one.day === day) === i);
  const board = { x: 0.03 * width, y: 12, width: 0.72 * width, height: 0.44 * height };
  const [size, row] = [0.12 * width, 0.72 * height];
  const side = 0.88 * width;
  return (
    <>
      <Hall width={width} height={height} floor={board.height + 30} />
      <Chalkboard {...board} isDown={false}>
        {stored.map((menu, i) => (
          <At key={menu.day} x={0.31 * board.width * (i - 1)}>
            <Menu {...menu} size={size} />
          </At>
        ))}
      </Chalkboard>
      <At x={side} y={board.y + board.height / 2}>
        <Menu {...next} size={size} />
        <Mark kind="unknown" x={-0.6 * size} y={-0.5 * size} size={26} />
      </At>

      {[...reads, next].map((menu, i) => (
        <At key={i} x={width * (0.12 + 0.19 * i)} y={row}>
          <Menu {...menu} size={0.8 * size} />
        </At>
      ))}
      <Arrow
        from={[board.x, height - 26]}
        to={[width - board.x, height - 26]}
        label="the reads, in order"
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { reads, next } }) =>
    `The cache is full after reads of ${reads.map(({ day }) => day).join(", ")}. ${next.day} is next.`,
  Picture,
} satisfies Drawing<Eviction>;
