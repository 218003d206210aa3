import type { Micros } from "../../sim/time.ts";
import type { TraceEvent } from "../../sim/trace.ts";

/** Observes a run's events and reports when a goal has been met. */
export interface GoalObserver {
  observe(event: TraceEvent): void;
  /** Returns whether the goal has been met. Also called between events, because a goal may only need time to pass. */
  met(time: Micros): boolean;
}

/** A goal, as a factory for observers. Each pass over a run needs a fresh observer. */
export type Goal = () => GoalObserver;

/** The goal of violating any guaranteed invariant. */
export const violatesInvariant: Goal = () => {
  let broken = false;
  return {
    observe({ type, data }) {
      if (type === "verdict" && data.guaranteed && data.result.verdict === "violated")
        broken = true;
    },
    met: () => broken,
  };
};
