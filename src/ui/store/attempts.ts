import type { AttemptStatus } from "../../worker/messages/frame.ts";
import type { AttemptTarget } from "../../worker/messages/index.ts";
import type { Rejection } from "./rejection.ts";
import type { Simulation } from "./simulation.ts";

/** Asks the worker to grade the current run as the learner's attempt at an exercise or a challenge. */
export interface Attempts {
  /**
   * Starts grading, or stops grading if `what` is null. Returns null on success, or the reason why the worker rejected
   * the request.
   */
  follow(what: AttemptTarget | null): Promise<Rejection | null>;
  /**
   * Rewinds to `margin` before the learner's last action, but not before `earliest`, and removes their actions from
   * then on. Both are in simulated µs. Returns null on success, or a rejection if the learner hasn't acted.
   */
  takeBack(margin: number, earliest: number): Promise<Rejection | null>;
  /** Calls `callback` whenever the attempt's status changes. */
  onFollowed(callback: (status: AttemptStatus) => void): void;
}

export function createAttempts(simulation: Simulation): Attempts {
  return {
    follow: (what) => simulation.attempt({ type: "follow", what }),
    takeBack: (margin, earliest) => simulation.attempt({ type: "take-back", margin, earliest }),
    onFollowed(callback) {
      simulation.followers.add(callback);
    },
  };
}
