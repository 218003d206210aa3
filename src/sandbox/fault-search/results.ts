/** The plain data that goes into the fault search and comes out of it. Times are in simulated µs. */
import type { Micros } from "#sdk";
import type { GoalResult } from "../content/goals.ts";
import type { SearchTerms } from "../content/search-goals.ts";
import type { Combination } from "./combinations.ts";
import type { Fault } from "./faults.ts";

/** A design to break. */
export interface Problem extends SearchTerms {
  /** The design and its traffic. Every run includes all of this script. */
  readonly script: string;
  /** The most faults in one run, from 1 to 3. */
  readonly maxFaults: number;
  /** The weaknesses that were found before. The search looks only for other ones. */
  readonly known: readonly Weakness[];
}

/** Says that faults in these components violate these goals, which are given by their labels. */
export interface Weakness {
  readonly components: readonly string[];
  readonly goals: readonly string[];
}

/** One run to try. */
export interface Candidate extends Combination {
  /**
   * The fraction of the traffic to try it with. Below 1, a violation counts only if it also happens at full traffic.
   */
  readonly traffic: number;
}

export interface Plan {
  /** What goes wrong without any fault, or null if nothing does. If something does, there are no candidates. */
  readonly unprovoked: Finding | null;
  /** The runs to try, in order of increasing number of faults. */
  readonly candidates: readonly Candidate[];
  /** How many runs there could be with one fault, two faults, and so on, before the budget is applied. */
  readonly possible: readonly number[];
}

/** A run that violates some goals. Without any one of its faults, the run meets those goals. */
export interface Finding {
  readonly faults: readonly {
    readonly type: Fault["type"];
    readonly at: Micros;
    /** A sentence that names nodes by their IDs. */
    readonly text: string;
    /** The script lines that begin and end the fault. */
    readonly lines: readonly string[];
  }[];
  /** The violated goals, measured on `script`. */
  readonly violations: readonly [GoalResult, ...GoalResult[]];
  /** The complete script, including its end time. */
  readonly script: string;
  /** The ID of a lesson that teaches what went wrong, or null. */
  readonly lesson: string | null;
  readonly weakness: Weakness;
}

/** The result of trying a candidate. It's `skipped` if one of its faults had nothing to hit. */
export type Outcome = Finding | "survived" | "skipped";
