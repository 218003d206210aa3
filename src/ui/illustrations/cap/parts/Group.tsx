import { tint, type Hue, type Point } from "../../kit/index.ts";

interface GroupProps {
  /** The centers of the members, starting with the replica that the others answer to. */
  readonly points: readonly Point[];
  readonly hue: Hue;
  readonly isWide: boolean;
  readonly isPast: boolean;
  /** Whether each member is also in a group that is drawn underneath, which keeps the left half of its shade. */
  readonly shared: readonly boolean[];
}

/** Shades each member of a group and its path to the first one, so that the shade never touches an outsider. */
export function Group({ points, hue, isWide, isPast, shared }: GroupProps) {
  const [w, h] = isWide ? [62, 53] : [46, 37];
  const paint = tint(hue, isPast ? 0.2 : 0.36);
  return (
    <g style={{ fill: paint, stroke: paint }}>
      {points.map(([x, y], i) => (
        <g key={i}>
          <path d={`M${points[0]!.join(" ")} L${x} ${y}`} strokeWidth={isWide ? 30 : 16} />
          {shared[i] ? (
            <path
              d={`M${x} ${y - h} h${w - h / 2} a${h / 2} ${h / 2} 0 0 1 ${h / 2} ${h / 2} v${h} a${h / 2} ${h / 2} 0 0 1 ${-h / 2} ${h / 2} H${x} Z`}
            />
          ) : (
            <rect x={x - w} y={y - h} width={2 * w} height={2 * h} rx={h / 2} />
          )}
        </g>
      ))}
    </g>
  );
}
