/** A reading room with one reader for each search, and the curve that predicts how many of them have to wait. */
import type { Readers } from "../../../protocols/scatter-gather/metrics.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Explained,
  Handle,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Face } from "./parts/Face.tsx";
import { Room } from "./parts/props.tsx";
import { slowHue } from "./parts/slow-hue.ts";

const COLUMNS = 20;
/** The largest fan-out on the curve. */
const MAX_FAN_OUT = 100;

const summaryOf = ({ times, stall, slow, extra, isPartial }: Readers): string =>
  times.length === 0
    ? "No search has finished yet"
    : `${isPartial ? "So far: " : ""}${times.filter((time) => time > stall).length} of ${times.length} searches are slow (${slow}%)${extra === null ? "" : `\nExtra queries: ${extra}%`}`;

/** Draws 1 − (1 − p)ⁿ from the origin, with a dot at this run's fan-out. */
function Curve({
  facts: { fanOut, risk },
  width,
  height,
}: {
  readonly facts: Readers;
  readonly width: number;
  readonly height: number;
}) {
  const oddsAt = (n: number) => 1 - (1 - risk) ** n;
  const at = (n: number) => [(width * n) / MAX_FAN_OUT, (-height * oddsAt(n)) / 0.7] as const;
  const [[x, y], half] = [at(fanOut), (-height * 0.5) / 0.7];
  return (
    <>
      <path
        d={`M0 ${-height} V0 H${width}`}
        strokeWidth={2}
        style={{ fill: "none", stroke: EDGE }}
      />
      <path d={`M0 ${half} H${width}`} strokeDasharray="5 5" style={{ stroke: EDGE }} />
      <Text x={-5} y={half} anchor="end" text="50%" />
      {[25, 50, 75, MAX_FAN_OUT].map((n) => (
        <Text key={n} x={at(n)[0]} y={-10} text={String(n)} size={13} hue="gray" />
      ))}
      <Text x={10} y={10 - height} anchor="start" text="Chance of a slow search" hue="bad" />
      <Text x={width + 10} y={-28} anchor="end" text="Fan-out (leaves)" size={13} hue="gray" />
      <polyline
        points={Array.from({ length: MAX_FAN_OUT + 1 }, (_, n) => at(n)).join(" ")}
        strokeWidth={4}
        style={{ fill: "none", stroke: color("bad") }}
      />
      <circle cx={x} cy={y} r={8} style={{ fill: color("bad") }} />
      <Text
        x={width / 2}
        y={16}
        text={`With ${fanOut} ${fanOut === 1 ? "leaf" : "leaves"}, the long-run average is ${Math.round(100 * oddsAt(fanOut))}%`}
      />
      <Handle setting="set fan-out" at={at} isBare />
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Readers>) {
  const { times, stall, hasCurve, slow } = facts;
  const columns = hasCurve ? COLUMNS / 2 : COLUMNS;
  const [cell, row] = [(width - 24) / COLUMNS, 0.078 * height];
  // The slow searches sit together, so that their fraction is easy to see.
  const shown = times.toSorted((a, b) => b - a);
  return (
    <>
      <Room width={width} height={height} />
      <Chip
        x={width / 2}
        y={0.085 * height}
        text={summaryOf(facts)}
        size={width > 500 ? 21 : 15}
        hue={times.length === 0 ? "gray" : slowHue(slow)}
      />
      {shown.map((time, i) => (
        <At
          key={i}
          x={width / 2 + ((i % columns) + 0.5 - columns / 2) * cell}
          y={0.17 * height + (Math.floor(i / columns) + 0.5) * row}
        >
          <Explained
            as={
              time > stall
                ? "Slow search: it had to wait for a straggler"
                : "Fast search: it took under a second"
            }
          >
            <Face size={0.88 * Math.min(cell, row)} isSlow={time > stall} />
          </Explained>
        </At>
      ))}
      {hasCurve && (
        <At x={48} y={height - 32}>
          <Curve facts={facts} width={width - 72} height={0.33 * height} />
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => `${summaryOf(facts)}.`,
  Picture,
} satisfies Drawing<Readers>;
