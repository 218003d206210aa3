import type { Write } from "../../../../lessons/primary-backup/waits.ts";
import { color, EDGE, Text, tint, useEnvironment } from "../../kit/index.ts";

/** The longest wait that meets the goal in lesson.md, in simulated µs. */
export const LIMIT = 400_000;
/** The time that the bar covers. */
const SPAN = 680_000;

interface TripsProps {
  readonly write: Write | undefined;
  readonly delay: number;
  /** The time since the write began. */
  readonly now: number;
  readonly width: number;
  readonly height: number;
  readonly size: number;
}

/** Draws a semi-synchronous upload's wait as a bar that grows by one part for each of its four trips. */
export function Trips({ write, delay, now, width, height, size }: TripsProps) {
  const { isForChild } = useEnvironment();
  const waited = write?.saved ?? now;
  const trip = write?.trip ?? 0;
  const xOf = (at: number) => size + (Math.min(at, SPAN) / SPAN) * (width - 2 * size);
  const [top, bottom] = [0.36 * height, 0.66 * height];
  const parts = [
    { name: "upload", start: 0, length: trip, hue: "orange" },
    { name: "copy", start: trip, length: delay, hue: "blue" },
    { name: "got it", start: trip + delay, length: delay, hue: "blue" },
    { name: "Saved", start: trip + 2 * delay, length: trip, hue: "good" },
  ] as const;
  return (
    <>
      <Text
        x={size}
        y={0.19 * height}
        anchor="start"
        text={isForChild ? "c1’s wait" : `c1 waits ${Math.round(waited / 1000)} ms`}
        hue={waited > LIMIT ? "bad" : "ink"}
        size={1.25 * size}
      />
      <rect
        x={xOf(LIMIT)}
        y={top}
        width={xOf(SPAN) - xOf(LIMIT)}
        height={bottom - top + 0.1 * height}
        style={{ fill: tint("bad", 0.16) }}
      />
      {parts.map(({ name, start, length, hue }) => {
        const [from, to] = [xOf(start), xOf(Math.min(waited, start + length))];
        return (
          to > from && (
            <g key={name}>
              <rect
                x={from}
                y={top}
                width={to - from}
                height={bottom - top}
                rx={4}
                strokeWidth={1.5}
                style={{ fill: tint(hue, 0.4), stroke: EDGE }}
              />
              {to - from > 0.55 * size * name.length && (
                <Text x={(from + to) / 2} y={(top + bottom) / 2} text={name} size={size} />
              )}
            </g>
          )
        );
      })}
      <path
        d={`M${xOf(LIMIT)} ${top - 9} v9 M${xOf(LIMIT)} ${bottom} v${0.1 * height} H${xOf(SPAN)}`}
        strokeWidth={3}
        style={{ fill: "none", stroke: color("bad") }}
      />
      <Text
        x={xOf(SPAN)}
        y={0.87 * height}
        anchor="end"
        text={isForChild ? "too slow" : `too slow: over ${LIMIT / 1000} ms`}
        hue="bad"
        size={size}
      />
    </>
  );
}
