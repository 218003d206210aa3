/** When a flood spent its tokens: the whole bucket right away, and then each new token as it arrived. */
import { color, FAINT, hueOf, Text } from "../../kit/index.ts";

const TOWER_COLUMNS = 5;

/** Draws a dot for each request on a one-minute axis, in an area whose top left corner is the origin. */
export function Trickle({
  count,
  limit,
  width,
  height,
}: Record<"count" | "limit" | "width" | "height", number>) {
  const [size, rows] = width > 250 ? [16, 2] : [13, 3];
  const floor = height - 26;
  const pitch = (floor - 10) / Math.ceil(limit / TOWER_COLUMNS);
  const tower = TOWER_COLUMNS * pitch;
  const earned = Math.max(0, count - limit);
  const dots = Array.from({ length: Math.min(count, 2 * limit) }, (_, n) =>
    n < limit
      ? { x: pitch * ((n % TOWER_COLUMNS) + 0.5), row: Math.floor(n / TOWER_COLUMNS) }
      : { x: tower + ((width - tower) * (n - limit + 1)) / limit, row: n % rows },
  );
  return (
    <>
      {dots.map(({ x, row }, n) => (
        <circle
          key={n}
          cx={x}
          cy={floor - pitch * (row + 0.5)}
          r={0.45 * pitch}
          style={{ fill: color(n < limit ? hueOf("bot") : "blue") }}
        />
      ))}
      <path d={`M0 ${floor + 2} H${width}`} strokeWidth={2} style={{ stroke: FAINT }} />
      <Text x={tower + 8} y={20} anchor="start" text={`${count - earned} in a burst`} size={size} />
      {earned > 0 && (
        <Text
          x={tower + 8}
          y={floor - rows * pitch - 13}
          anchor="start"
          text={`+ ${earned}, one at a time`}
          hue="blue"
          size={size}
        />
      )}
      <Text y={floor + 14} anchor="start" text="flood" hue="gray" size={13} />
      <Text x={width} y={floor + 14} anchor="end" text="a minute later" hue="gray" size={13} />
    </>
  );
}
