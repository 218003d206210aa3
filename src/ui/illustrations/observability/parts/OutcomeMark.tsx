/** An order's outcome has one color and one mark everywhere, and red is only for failures. */
import type { Outcome, Tally } from "../../../../protocols/observability/evidence.ts";
import { At, color, Mark, SURFACE } from "../../kit/index.ts";

export const OUTCOMES = {
  good: { hue: "good", legend: "Good order: it succeeded within 1 second" },
  slow: { hue: "orange", legend: "Slow order: it took over 1 second, so it counts as bad" },
  failed: { hue: "bad", legend: "Failed order: it ended in an error, so it counts as bad" },
} as const;

/** Returns the outcome at a position in a row that has the failed orders first and the slow ones next. */
export const outcomeAt = (position: number, { failed, bad }: Tally): Outcome =>
  position < failed ? "failed" : position < bad ? "slow" : "good";

interface OutcomeMarkProps {
  readonly outcome: Outcome;
  readonly x?: number;
  readonly y: number;
  readonly size: number;
}

/** Draws a check, a clock, or a cross. */
export function OutcomeMark({ outcome, size, ...place }: OutcomeMarkProps) {
  if (outcome !== "slow")
    return <Mark {...place} kind={outcome === "good" ? "check" : "cross"} size={size} />;
  return (
    <At {...place} scale={size / 20}>
      <circle
        r={10}
        strokeWidth={3.5}
        style={{ fill: SURFACE, stroke: color(OUTCOMES.slow.hue) }}
      />
      <path d="M0 -5.5 V0 L4 2.5" strokeWidth={2} style={{ fill: "none", stroke: color("ink") }} />
    </At>
  );
}
