/** Four rows pour through hash functions into two leaves, and the leaves pour into their parent. */
import type { Forest } from "../../../protocols/anti-entropy/trees.ts";
import {
  Arrow,
  At,
  Chip,
  EDGE,
  hueOf,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

/** The index of Fay's leaf. The next one has the same parent. */
const LEAF = 2;

/** Draws a grinder with a crank, and under it the hash that comes out. */
function Grinder({ hash, name, scale }: { hash: string; name: string; scale: number }) {
  return (
    <g>
      <At scale={scale}>
        <g strokeWidth={2.5} style={{ fill: SCENERY.metal, stroke: EDGE }}>
          <path d="M40 6 H70 V-14 H84" strokeWidth={5} style={{ fill: "none" }} />
          <path d="M-70 -42 H70 L38 -14 H-38 Z M-14 26 H14 L9 42 H-9 Z" />
          <rect x={-42} y={-14} width={84} height={40} rx={8} style={{ fill: SCENERY.wood }} />
        </g>
      </At>
      <Text y={6 * scale} text="hash" size={scale < 1 ? 13 : 18} />
      <Chip y={64 * scale} text={`${name}: ${hash}`} hue="blue" look="solid" size={22 * scale} />
    </g>
  );
}

function Picture({ facts: { rows, levels }, width, height }: PictureProps<Forest>) {
  const scale = width > 500 ? 1 : 0.7;
  const [upper, lower] = [0.33 * height, 0.77 * height];
  return (
    <g>
      <rect width={width} height={height} rx={14} style={{ fill: SCENERY.wall }} />
      {[0, 1].map((side) => {
        const x = (width * (side + 0.5)) / 2;
        return (
          <g key={side}>
            {rows.slice(2 * (LEAF + side), 2 * (LEAF + side + 1)).map(({ name, cities }, i) => (
              <g key={name}>
                <Chip
                  x={x + (i - 0.5) * 120 * scale}
                  y={0.09 * height}
                  text={`${name}\n${cities[0]}`}
                  hue={hueOf(cities[0])}
                  size={20 * scale}
                  width={96 * scale}
                />
                <Arrow
                  from={[x + (i - 0.5) * 120 * scale, 0.09 * height + 32 * scale]}
                  to={[x + (i - 0.5) * 70 * scale, upper - 46 * scale]}
                />
              </g>
            ))}
            <At x={x} y={upper}>
              <Grinder name="Leaf" hash={levels[3]![LEAF + side]![0]} scale={scale} />
            </At>
            <Arrow
              from={[x, upper + 86 * scale]}
              to={[width / 2 + (side - 0.5) * 70 * scale, lower - 47 * scale]}
              hue="blue"
              width={3}
            />
          </g>
        );
      })}
      <At x={width / 2} y={lower}>
        <Grinder name="Parent" hash={levels[2]![LEAF >> 1]![0]} scale={scale} />
      </At>
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { levels } }) =>
    `Eve’s and Fay’s rows hash to ${levels[3]![LEAF]![0]}. With the next leaf, that hashes to ${levels[2]![LEAF >> 1]![0]}.`,
  Picture,
} satisfies Drawing<Forest>;
