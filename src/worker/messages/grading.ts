/** The messages between the page and a worker that grades a design on one seed. */
import type { GradedRun } from "../../sandbox/content/challenges/grades.ts";
import type { Design } from "../../sandbox/design/design.ts";

export interface GradingCall {
  /** The challenge's ID. */
  readonly challenge: string;
  readonly design: Design;
  readonly seed: number;
}

export type GradingReply =
  /** `fraction` is how much of the run has been played, from 0 to 1. */
  | { readonly type: "progress"; readonly fraction: number }
  | { readonly type: "graded"; readonly run: GradedRun };
