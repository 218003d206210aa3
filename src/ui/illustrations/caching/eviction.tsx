/** A full chalkboard above the reads that filled it, and one more menu that doesn't fit. */
import type { Eviction } from "../../../protocols/caching/eviction.ts";
import {
  Arrow,
  At,
  Chip,
  ExampleTag,
  Person,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Chalkboard, Dish, Hall } from "./parts/Props.tsx";

function Menu({ day, dish, size }: Eviction["next"] & { size: number }) {
  return (
    <>
      <Dish dish={dish} size={size} />
      <Chip y={0.5 * size + 14} text={day} size={size > 60 ? 17 : 13} />
    </>
  );
}

function Picture({ facts: { reads, next, isDone }, width, height }: PictureProps<Eviction>) {
  const stored = reads.filter(({ day }, i) => reads.findIndex((one) => one.day === day) === i);
  const lastReads = stored.map(({ day }) => reads.findLastIndex((one) => one.day === day));
  const victim = lastReads.indexOf(Math.min(...lastReads));
  const board = { x: 0.035 * width, y: 12, width: 0.7 * width, height: 0.44 * height };
  const [size, row, text] = [0.12 * width, 0.72 * height, width > 500 ? 16 : 13];
  const [side, shelf] = [0.87 * width, board.y + board.height / 2];
  const slotOf = (i: number) => board.x + board.width * (0.5 + 0.31 * (i - 1));
  const xOf = (i: number) => width * (0.12 + 0.19 * i);
  return (
    <>
      <Hall width={width} height={height} floor={board.height + 30} />
      <Chalkboard {...board} isDown={false} />
      {stored.map((menu, i) => {
        const isOut = isDone && i === victim;
        return (
          <At key={menu.day} x={isOut ? side : slotOf(i)} y={shelf}>
            <Menu {...menu} size={size} />
            {isOut && (
              <Chip y={-0.5 * size - 16} text="evicted" hue="warning" look="solid" size={text} />
            )}
          </At>
        );
      })}
      <At x={isDone ? slotOf(victim) : side} y={shelf}>
        <Menu {...next} size={size} />
        {!isDone && (
          <Chip y={-0.5 * size - 16} text="no room" hue="warning" look="solid" size={text} />
        )}
      </At>
      {[...reads, next].map((menu, i) => {
        const isLast = isDone && lastReads.includes(i);
        const isOldest = i === lastReads[victim];
        return (
          <At key={i} x={xOf(i)} y={row} opacity={isDone && !isLast && menu !== next ? 0.35 : 1}>
            <Person
              look={i + 3}
              x={-0.3 * size}
              size={0.8 * size}
              mood={menu === next && !isDone ? "neutral" : isDone && isOldest ? "sad" : "happy"}
            />
            <Dish dish={menu.dish} x={0.34 * size} y={0.14 * size} size={0.6 * size} />
            <Chip y={0.4 * size + 16} text={menu.day} size={text} />
            {isLast && (
              <Chip
                y={-0.4 * size - (width > 500 ? 22 : 26)}
                text={`${reads.length - i} ${reads.length - i === 1 ? "read" : "reads"}${width > 500 ? " " : "\n"}ago`}
                hue={isOldest ? "warning" : "gray"}
                look={isOldest ? "solid" : "soft"}
                size={text}
              />
            )}
          </At>
        );
      })}
      <Arrow
        from={[board.x, height - 26]}
        to={[width - board.x, height - 26]}
        label="the reads, in order"
      />
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { reads, next, isDone } }) =>
    `The cache is full after reads of ${reads.map(({ day }) => day).join(", ")}. ${next.day} ${isDone ? "replaces the least recently used menu" : "is next"}.`,
  Picture,
} satisfies Drawing<Eviction>;
