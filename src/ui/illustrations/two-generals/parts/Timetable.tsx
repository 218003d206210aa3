/** The night as a timeline, on which the plan's trip and then the ack's trip race against dawn. */
import type { Valley } from "../../../../protocols/two-generals/valley.ts";
import { color, EDGE, Handle, Panel, SCENERY, Text, type PictureProps } from "../../kit/index.ts";

/** The ack's trip can't be stretched past dawn by itself, so the plan has to arrive late, but not too late. */
const DELAYS = [
  [500_000, 800_000, 1_200_000, 1_600_000, 2_000_000],
  [500_000, 600_000, 800_000],
] as const;
const [TOP, HEIGHT] = [6, 98];

export function Timetable({ facts, width, time }: PictureProps<Valley>) {
  const { trips, generals, dusk, dawn } = facts;
  if (!trips) return null;
  const [left, size] = width < 500 ? [92, 13] : [124, 15];
  const span = DELAYS[0].at(-1)! + DELAYS[1].at(-1)!;
  const xOf = (at: number) => left + (width - left - 24) * Math.max(0, Math.min(1, at / span));
  const sunrise = xOf(dawn - dusk);
  return (
    <>
      <Panel x={6} y={TOP} width={width - 12} height={HEIGHT} />
      <rect
        x={sunrise}
        y={TOP + 4}
        width={width - 10 - sunrise}
        height={HEIGHT - 8}
        rx={6}
        style={{ fill: SCENERY.dawn }}
      />
      <path
        d={`M${sunrise} ${TOP + 4} v${HEIGHT - 8}`}
        strokeWidth={3}
        style={{ stroke: SCENERY.sun }}
      />
      <circle cx={sunrise + 16} cy={TOP + 16} r={8} style={{ fill: SCENERY.sun }} />
      <Text x={sunrise + 30} y={TOP + 16} anchor="start" text="Dawn" size={size} />
      <Text x={left + 6} y={TOP + 16} anchor="start" text="Night" hue="gray" size={size} />
      <path d={`M${xOf(time - dusk)} ${TOP + 28} v${HEIGHT - 34}`} style={{ stroke: EDGE }} />
      {trips.map((trip, i) => {
        const [start, y] = [i === 0 ? 0 : trips[0], TOP + 44 + 32 * i];
        const hue = i === 0 ? "orange" : "blue";
        return (
          <g key={i}>
            <Text
              x={14}
              y={y}
              anchor="start"
              text={`${i === 0 ? "plan" : "ack"}: ${trip / 1e6} s`}
              hue={hue}
              size={size}
            />
            <rect
              x={xOf(start)}
              y={y - 7}
              width={xOf(start + trip) - xOf(start)}
              height={14}
              rx={4}
              opacity={start < dawn - dusk ? 1 : 0.3}
              style={{ fill: color(hue) }}
            />
            <Handle
              setting={`latency ${generals[i]}>${generals[1 - i]}`}
              stops={DELAYS[i]!}
              at={(delay) => [xOf(start + delay), y]}
            />
          </g>
        );
      })}
    </>
  );
}
