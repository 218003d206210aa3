/** The values that x can have, and the crack in the network. */
import {
  along,
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  hueOf,
  Partition,
  SCENERY,
  SURFACE,
  tint,
  useEnvironment,
  type Point,
} from "../../kit/index.ts";

const EMBLEMS: Readonly<Record<string, string>> = {
  Zoo: "lion",
  Park: "deciduous-tree",
  Lake: "sailboat",
  Fries: "french-fries",
  Alice: "ticket",
  Bob: "ticket",
};

interface ThingProps {
  readonly value: string;
  readonly x?: number;
  readonly y?: number;
  readonly size: number;
}

/** Draws a place, a snack, or a ticket. */
export function Thing({ value, size, ...place }: ThingProps) {
  if (value !== "Soda")
    return <Emblem name={EMBLEMS[value] ?? "world-map"} size={size} {...place} />;
  return (
    <At {...place} scale={size / 30}>
      <g strokeWidth={1.2} style={{ stroke: EDGE, fill: color(hueOf(value)) }}>
        <rect x={-8} y={-13} width={16} height={27} rx={3} />
        <path d="M-8 2 Q0 -6 8 -2 V3 Q0 -1 -8 7 Z" style={{ fill: SURFACE }} />
        <rect x={-7} y={-15} width={14} height={3} rx={1} style={{ fill: SCENERY.metal }} />
      </g>
    </At>
  );
}

/** Draws a stored value with its picture. */
export function Note({ value, size, ...place }: ThingProps) {
  return (
    <At {...place}>
      <Thing value={value} x={-1.6 * size} size={1.6 * size} />
      <Chip x={0.85 * size} text={value} hue={hueOf(value)} look="solid" size={size} />
    </At>
  );
}

const ZIGZAGS = 12;

/** Draws a partition: a crack in the ground, or a brick wall for a child. */
export function Crack({
  from,
  to,
  zigzags = ZIGZAGS,
}: {
  readonly from: Point;
  readonly to: Point;
  readonly zigzags?: number;
}) {
  const line = `M${from.join(" ")} L${to.join(" ")}`;
  if (useEnvironment().isForChild) return <Partition path={line} look="bricks" thickness={22} />;
  const edge = (side: number): Point[] =>
    Array.from({ length: zigzags + 1 }, (_, i) => {
      const [x, y] = along(from, to, i / zigzags);
      return [x + (i % 2 === 0 ? -5 : 5) + side * (2 + 6 * Math.sin((Math.PI * i) / zigzags)), y];
    });
  return (
    <polygon
      points={[...edge(-1), ...edge(1).toReversed()].join(" ")}
      strokeWidth={2}
      style={{ fill: tint("bad", 0.6), stroke: color("bad") }}
    />
  );
}
