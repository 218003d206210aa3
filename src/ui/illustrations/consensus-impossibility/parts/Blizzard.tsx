/** The snow that thickens as the blizzard nears, and the bar with which the learner sets the hikers' wait. */
import { Chip, color, Handle, Text, tint } from "../../kit/index.ts";
import { SNOW } from "./Snowman.tsx";

interface BlizzardProps {
  /** When it hits, in simulated µs. */
  readonly at: number;
  /** The hikers' wait, in ms, if the learner sets it. */
  readonly wait?: number;
  readonly time: number;
  readonly width: number;
  readonly height: number;
  readonly horizon: number;
}

const FLAKES = 90;
/** The snow starts this many seconds before the blizzard. */
const WARNING = 1.2;
/** The wait that fills the bar's track, in ms. */
const LONGEST = 1000;

export function Blizzard({ at, wait, time, width, height, horizon }: BlizzardProps) {
  const isWide = width > 500;
  const left = Math.max(0, at - time) / 1e6;
  const [length, y] = isWide ? [240, height - 22] : [170, height - 14];
  const xOf = (ms: number) => (width - length) / 2 + length * Math.min(1, ms / LONGEST);
  return (
    <>
      {Array.from({ length: FLAKES * Math.max(0, 1 - left / WARNING) }, (_, i) => {
        const cy = 6 + ((i * i * 0.137 + time / 3e6) % 1) * (height - 66);
        // The flakes stay clear of the names of the two places, which are just under the horizon.
        if (Math.abs(cy - horizon - 18) < 16) return null;
        return (
          <circle
            key={i}
            cx={6 + ((i * 0.618 + time / 9e6) % 1) * (width - 12)}
            cy={cy}
            r={(isWide ? 3 : 2) + (i % 2)}
            style={{ fill: SNOW, stroke: tint("blue", 0.5) }}
          />
        );
      })}
      <Chip
        x={isWide ? 200 : 62}
        y={isWide ? 22 : 14}
        text={left > 0 ? `Blizzard in ${left.toFixed(1)} s` : "Blizzard!"}
        hue={left > 0 ? "blue" : "warning"}
        look="solid"
        size={isWide ? 15 : 13}
      />
      {wait !== undefined && (
        <>
          <Text x={width / 2} y={y - 21} text={`Wait: ${wait} ms`} size={isWide ? 15 : 13} />
          <rect
            x={xOf(0)}
            y={y - 7}
            width={length}
            height={14}
            rx={4}
            style={{ fill: tint("blue") }}
          />
          <rect
            x={xOf(0)}
            y={y - 7}
            width={xOf(wait) - xOf(0)}
            height={14}
            rx={4}
            style={{ fill: color("blue") }}
          />
          <Handle setting="set wait" at={(ms) => [xOf(ms), y]} isBare />
        </>
      )}
    </>
  );
}
