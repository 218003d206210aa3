/** Herding: three balancers read the same counts, and all of them pick the same server. */
import { Arrow, At, Chip, SCENERY, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { Server, Usher } from "./parts/Checkout.tsx";

const COUNTS = [2, 0, 1];

function Picture({ width, height }: PictureProps<null>) {
  const row = (height - 16) / COUNTS.length;
  const yOf = (i: number) => 8 + (i + 0.52) * row;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      {COUNTS.map((count, i) => (
        <g key={i}>
          <At x={36} y={yOf(i)}>
            <Usher size={0.84 * row} />
          </At>
          <Arrow from={[62, yOf(i)]} to={[158, yOf(1) + 11 * (i - 1)]} hue="blue" width={3.5} />
          <Chip x={176} y={yOf(i)} text={String(count)} hue={count ? "gray" : "blue"} size={16} />
          <At x={220} y={yOf(i)}>
            <Server id="" size={0.88 * row} isHidden={false} isSwamped={count === 0} />
          </At>
        </g>
      ))}
      <Text x={298} y={yOf(1)} text={"All three pick\nthis one"} hue="bad" />
    </>
  );
}

export default {
  sizes: [
    [360, 170],
    [360, 140],
  ],
  describe: () => "Three balancers see the same idle server, and all three pick it.",
  Picture,
} satisfies Drawing<null>;
