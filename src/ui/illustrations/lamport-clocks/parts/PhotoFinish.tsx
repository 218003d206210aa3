/** These parts draw what the final challenge's last round adds: a deadline, and Quinn's extra events. */
import { Chip, EDGE, Explained, shade, SURFACE, useEnvironment } from "../../kit/index.ts";
import { hueFor } from "./people.ts";
import { layOutRace, type RaceProps } from "./race-layout.ts";

/** Draws the deadline as a checkered line across the trails. */
export function FinishLine(props: RaceProps) {
  const {
    facts: { deadline },
    height,
  } = props;
  if (deadline === null) return null;
  const { isWide, xAt } = layOutRace(props);
  const [x, square] = [xAt(deadline), isWide ? 7 : 5];
  return (
    <>
      <rect x={x} width={2 * square} height={height} style={{ fill: SURFACE }} />
      <path
        d={`M${x + square / 2} 0 V${height} M${x + 1.5 * square} ${-square} V${height}`}
        strokeWidth={square}
        strokeDasharray={square}
        style={{ stroke: EDGE, strokeLinecap: "butt" }}
      />
      <Chip
        x={x + square}
        y={isWide ? 20 : 14}
        text="Deadline"
        hue="warning"
        look="solid"
        size={isWide ? 16 : 13}
      />
    </>
  );
}

/** These match the third question in final-challenge.md. Times are in simulated µs. */
const EXTRA = { question: 2, counts: [0, 3, 4, 5, 6], first: 1_450_000, gap: 30_000 };

/** Draws Quinn's local events as pebbles. They're too close together for one row. */
export function ExtraEvents(props: RaceProps) {
  const { plan } = useEnvironment();
  const { isWide, xAt, yOf } = layOutRace(props);
  const radius = isWide ? 5.5 : 3;
  const planned = EXTRA.counts[plan?.[EXTRA.question] ?? 0] ?? 0;
  const count = Math.min(planned, Math.floor((props.time - EXTRA.first) / EXTRA.gap) + 1);
  if (count <= 0) return null;
  return (
    <Explained as="Pebbles: local events, which each add 1 to the counter">
      {Array.from({ length: count }, (_, i) => (
        <circle
          key={i}
          cx={xAt(EXTRA.first) + (2 * Math.floor(i / 2) - 1) * radius}
          cy={yOf("q") + (i % 2 === 0 ? -1.2 : 1.2) * radius}
          r={radius}
          style={{ fill: shade(hueFor("q")), stroke: SURFACE }}
        />
      ))}
    </Explained>
  );
}
