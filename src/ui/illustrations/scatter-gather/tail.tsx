/** A row of 100 bars, one for each percentile, each as tall as its search's latency. */
import type { Tail } from "../../../protocols/scatter-gather/metrics.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  FAINT,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Room } from "./parts/props.tsx";

/** The latency that reaches the top of the picture, in simulated µs. */
const TALLEST = 1_600_000;
const NAMED = [50, 99];

const labelOf = ({ percentiles }: Tail, p: number): string =>
  `p${p}: ${((percentiles[p - 1] ?? 0) / 1e6).toFixed(1)} s`;

function Picture({ facts, width, height }: PictureProps<Tail>) {
  const [spine, floor] = [(width - 32) / 100, height - 34];
  const size = width > 500 ? 17 : 13;
  const isTall = height > 250;
  const hasBystander = !isTall && width > 500;
  // The people need room above the bars.
  const headroom = isTall ? 96 : hasBystander ? 70 : 38;
  const tallOf = (time = 0) => (floor - headroom) * Math.min(1, time / TALLEST);
  return (
    <>
      <Room width={width} height={height} />
      {(isTall ? [0.5, 1] : [1]).map((level) => (
        <At key={level} y={floor - tallOf(1e6 * level)}>
          <path d={`M16 0 H${width - 16}`} strokeDasharray="4 5" style={{ stroke: FAINT }} />
          <Text x={16} y={-11} anchor="start" text={`${level} s`} size={size} hue="gray" />
        </At>
      ))}
      {facts.percentiles.map((time, i) => (
        <rect
          key={i}
          x={16 + i * spine}
          y={floor - tallOf(time)}
          width={0.82 * spine}
          height={tallOf(time)}
          rx={1.5}
          style={{ fill: color(time > facts.stall ? "bad" : "good") }}
        />
      ))}
      <rect
        x={8}
        y={floor}
        width={width - 16}
        height={8}
        rx={3}
        strokeWidth={1.6}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      <Text x={16} y={height - 14} anchor="start" text="Fastest" />
      <Text x={width / 2} y={height - 14} text="Each bar is 1% of the searches" size={13} />
      <Text x={width - 16} y={height - 14} anchor="end" text="Slowest" />
      {NAMED.map((p) => {
        const isSlow = (facts.percentiles[p - 1] ?? 0) > facts.stall;
        return (
          <At key={p} x={16 + (p - 0.6) * spine} y={floor - tallOf(facts.percentiles[p - 1])}>
            <path d={`M0 -1 l-5 ${isTall ? -18 : -10} h10 Z`} style={{ fill: EDGE }} />
            <Chip
              x={p > 90 ? 14 : hasBystander ? -36 : 0}
              y={isTall ? -31 : -23}
              anchor={p > 90 || hasBystander ? "end" : "middle"}
              text={`${isTall && p === 50 ? "Median, or " : ""}${labelOf(facts, p)}`}
              size={size}
              hue={isSlow ? "bad" : "good"}
            />
            {hasBystander && p === 50 && (
              <At y={-43}>
                <Person look={p} size={66} mood={isSlow ? "sad" : "happy"} />
                <Bubble
                  x={30}
                  y={-4}
                  side="right"
                  text={isSlow ? "Wait, THIS\nis typical?" : "I’m typical."}
                  size={size}
                />
              </At>
            )}
            {isTall && (
              <At x={p > 90 ? -size : 0} y={-46 - 2.5 * size}>
                <Person look={p} size={5 * size} mood={isSlow ? "sad" : "happy"} />
                <Bubble
                  x={-2.2 * size}
                  y={0}
                  side="left"
                  text={
                    p > 90
                      ? "I’m in the tail.\nJust 1% are slower."
                      : "I’m typical.\nHalf are faster."
                  }
                  size={size}
                />
              </At>
            )}
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) => `${NAMED.map((p) => labelOf(facts, p)).join(", ")}.`,
  Picture,
} satisfies Drawing<Tail>;
