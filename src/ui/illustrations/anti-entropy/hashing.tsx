/** Four rows go up through hash functions into two leaves, and the leaves go up into their parent, as in the tree. */
import type { Forest } from "../../../protocols/anti-entropy/trees.ts";
import {
  Arrow,
  At,
  Chip,
  EDGE,
  Explained,
  Head,
  hueOf,
  Panel,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { LOOKS } from "./parts/Customer.tsx";

/** The index of Fay's leaf. The next one has the same parent. */
const LEAF = 2;

/** Draws a grinder with a crank, and above it the hash that comes out. */
function Grinder({ hash, name, scale }: { hash: string; name: string; scale: number }) {
  return (
    <g>
      <Explained
        as="Hash function: boils any data down to a short code"
        forChild="Code machine: turns words into a short code"
      >
        <At scale={scale}>
          <g
            transform="scale(1 -1)"
            strokeWidth={2.5}
            style={{ fill: SCENERY.metal, stroke: EDGE }}
          >
            <path d="M40 6 H70 V-14 H84" strokeWidth={5} style={{ fill: "none" }} />
            <path d="M-70 -42 H70 L38 -14 H-38 Z M-14 26 H14 L9 42 H-9 Z" />
            <rect x={-42} y={-14} width={84} height={40} rx={8} style={{ fill: SCENERY.wood }} />
          </g>
        </At>
      </Explained>
      <Text y={-6 * scale} text="hash" size={scale < 1 ? 13 : 18} />
      <Chip y={-62 * scale} text={`${name}: ${hash}`} hue="blue" look="solid" size={22 * scale} />
    </g>
  );
}

interface RowProps {
  readonly name: string;
  readonly city: string;
  readonly look: number;
  readonly size: number;
}

/** Draws a customer's address card. Fay's has her city's color. */
function Row({ name, city, look, size }: RowProps) {
  return (
    <>
      <Panel
        x={-3.3 * size}
        y={-1.55 * size}
        width={6.6 * size}
        height={3.1 * size}
        hue={name === "Fay" ? hueOf(city) : undefined}
      />
      <Head look={look} mood="happy" x={-1.7 * size} size={2 * size} />
      <Text x={1.4 * size} text={`${name}:\n${city}`} size={size} />
    </>
  );
}

function Picture({ facts: { rows, levels }, width, height }: PictureProps<Forest>) {
  const scale = width > 500 ? 1 : 0.7;
  const [leaves, parent, table] = [0.64 * height, 0.21 * height, 0.9 * height];
  return (
    <g>
      <Scenery width={width} height={height} rx={14} fill={SCENERY.wall} />
      {[0, 1].map((side) => {
        const x = (width * (side + 0.5)) / 2;
        return (
          <g key={side}>
            {rows.slice(2 * (LEAF + side), 2 * (LEAF + side + 1)).map(({ name, cities }, i) => (
              <g key={name}>
                <At x={x + ((i - 0.5) * width) / 4.2} y={table}>
                  <Row
                    name={name}
                    city={cities[0]}
                    look={LOOKS[2 * (LEAF + side) + i]!}
                    size={width > 500 ? 22 : 13}
                  />
                </At>
                <Arrow
                  from={[x + (i - 0.5) * 120 * scale, table - 35 * scale]}
                  to={[x + (i - 0.5) * 70 * scale, leaves + 46 * scale]}
                />
              </g>
            ))}
            <At x={x} y={leaves}>
              <Grinder name="Leaf" hash={levels[3]![LEAF + side]![0]} scale={scale} />
            </At>
            <Arrow
              from={[x, leaves - 84 * scale]}
              to={[width / 2 + (side - 0.5) * 70 * scale, parent + 47 * scale]}
              hue="blue"
              width={3}
            />
          </g>
        );
      })}
      <At x={width / 2} y={parent}>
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
