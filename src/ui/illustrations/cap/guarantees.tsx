/** The textbook's three circles, with what each overlap does during a partition. */
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  ExampleTag,
  Mark,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thing } from "./parts/Things.tsx";

/** Places are in radii from the middle of the figure. */
const CIRCLES = [
  {
    name: "Consistency",
    meaning: "acts like one copy",
    hue: "blue",
    center: [-0.56, -0.32],
    label: [-1.06, -0.5],
  },
  {
    name: "Availability",
    meaning: "always responds",
    hue: "green",
    center: [0.56, -0.32],
    label: [1.06, -0.5],
  },
  {
    name: "Partition tolerance",
    meaning: "even if messages are lost",
    hue: "orange",
    center: [0, 0.5],
    label: [0, 1.02],
  },
] as const;

const PAIRS = [
  { name: "CP", price: "errors", victim: "c1", cry: "I got an error!", x: -0.56, y: 0.26 },
  { name: "AP", price: "stale reads", victim: "c2", cry: "Where’s c1?", x: 0.56, y: 0.26 },
] as const;

/** Draws the person who paid for a mode, in a bottom corner of the wide picture. */
function Victim({ pair: { victim, cry, x } }: { readonly pair: (typeof PAIRS)[number] }) {
  const side = Math.sign(x);
  return (
    <>
      <Arrow from={[side * 150, 88]} to={[side * 202, 108]} hue="warning" width={3} />
      <At x={side * 278} y={182}>
        <Person id={victim} mood="sad" size={88} />
        <Bubble y={-46} text={cry} hue="warning" size={17} />
        {victim === "c2" ? (
          <Thing value="Zoo" x={-66} y={16} size={56} />
        ) : (
          <Mark kind="alert" x={62} y={20} size={40} />
        )}
      </At>
    </>
  );
}

const MARGIN = 12;

function Picture({ width, height }: PictureProps<null>) {
  const isWide = width > 500;
  const [rx, ry] = [Math.min(196, (width - MARGIN) / 3.12), (height - 2 * MARGIN) / 2.82];
  const [large, small] = isWide ? [23, 16] : [14, 13];
  return (
    <>
      <At x={width / 2} y={MARGIN + 1.32 * ry}>
        {CIRCLES.map(({ name, hue, center: [x, y] }) => (
          <ellipse
            key={name}
            cx={x * rx}
            cy={y * ry}
            rx={rx}
            ry={ry}
            strokeWidth={3}
            fillOpacity={0.16}
            style={{ fill: color(hue), stroke: color(hue) }}
          />
        ))}
        {CIRCLES.map(({ name, meaning, hue, label: [x, y] }) => (
          <At key={name} x={x * rx} y={y * ry}>
            <Text y={-12} text={name} hue={hue} size={large} weight={800} />
            <Text
              y={x === 0 || isWide ? 14 : 16}
              text={meaning}
              size={small}
              max={x === 0 ? 1.6 * rx : 0.72 * rx}
            />
          </At>
        ))}
        {PAIRS.map(({ name, price, x, y }) => (
          <At key={name} x={x * rx} y={y * ry}>
            <Chip y={-2} text={name} hue="ink" look="solid" size={large} />
            <Chip y={large + 6} text={price} hue="warning" size={small} />
          </At>
        ))}
        {isWide && PAIRS.map((pair) => <Victim key={pair.name} pair={pair} />)}
        <Chip y={-0.86 * ry} text="CA" look="gone" size={large} />
        <Text y={-0.64 * ry} text="not a choice" size={small} />
        <Mark kind="cross" y={-0.2 * ry} size={1.5 * large} />
        <Text y={0.02 * ry} text="impossible" hue="bad" size={small} />
      </At>

      <ExampleTag x={width - 8} y={isWide ? 20 : height - 20} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Three overlapping circles: consistency, availability, and partition tolerance. CP costs errors, and AP costs stale reads. CA is crossed out, because partitions happen, and all three together are impossible.",
  Picture,
} satisfies Drawing<null>;
