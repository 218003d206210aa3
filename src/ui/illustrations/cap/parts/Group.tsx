import { color, type Hue, type Point } from "../../kit/index.ts";

interface GroupProps {
  /** The centers of the members, starting with the replica that the others answer to. */
  readonly points: readonly Point[];
  readonly hue: Hue;
  readonly isWide: boolean;
  readonly isPast: boolean;
}

/** Shades each member of a group and its path to the first one, so that the shade never touches an outsider. */
export function Group({ points, hue, isWide, isPast }: GroupProps) {
  const [w, h] = isWide ? [62, 53] : [46, 37];
  return (
    <g opacity={isPast ? 0.12 : 0.3} style={{ fill: color(hue), stroke: color(hue) }}>
      {points.map(([x, y], i) => (
        <g key={i}>
          <path d={`M${points[0]!.join(" ")} L${x} ${y}`} strokeWidth={isWide ? 30 : 16} />
          <rect x={x - w} y={y - h} width={2 * w} height={2 * h} rx={h / 2} />
        </g>
      ))}
    </g>
  );
}
