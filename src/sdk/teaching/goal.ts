import type { Micros } from "../../sim/time.ts";
import type { TraceEvent } from "../../sim/trace.ts";

/** Observes a run's events and reports when a goal has been met. */
export interface GoalObserver {
  observe(event: TraceEvent): void;
  /** Returns whether the goal has been met. Also called between events, because a goal may only need time to pass. */
  met(time: Micros): boolean;
}

/**
 * A goal for the learner. Calling it creates an observer that detects when the goal is met. Create a new observer each
 * time you replay a run's events.
 */
export type Goal = () => GoalObserver;

/** A goal that is met when the run violates any invariant that the protocol is supposed to guarantee. */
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
