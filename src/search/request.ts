/**
 * The requests and reports that a search exchanges with its caller. They're plain data, so they can be sent to a
 * worker.
 */
import type { Script } from "../sim/intervention.ts";
import type { Micros } from "../sim/time.ts";
import type { FaultBudget } from "./fault-budget.ts";

/** `both` runs random walks and, if they find nothing in a small lesson, a breadth-first exploration too. */
export type Method = "walks" | "exhaustive" | "both";

/** What to look for, and where. */
export interface SearchRequest {
  /**
   * The run to start from. Interventions after `from` are discarded. Settings in the script count as the user's
   * choices, so walks don't change them.
   */
  readonly script: Script;
  /**
   * Enables fuzzing, which looks for bugs in the lesson itself. The script's parameters are only a starting point:
   * walks change them, and shrinking resets those that don't matter. Walks also exceed the fault model by setting
   * clocks, wiping disks, and holding timers and messages. Only violations of guaranteed invariants count. Defaults to
   * false.
   */
  readonly hunting?: boolean;
  /** If true, the search ignores hints from the lesson's stored counterexamples (see `hints.ts`). */
  readonly unaided?: boolean;
  /** The time to search from, in simulated µs. At 0, each walk can use its own seed. */
  readonly from: Micros;
  /** The fault budget, or null for the lesson's default. */
  readonly allowance: FaultBudget | null;
  /** The ID of the monitor to violate, or null for any guaranteed invariant. */
  readonly target: string | null;
  /** The IDs of monitors to ignore because their counterexamples are already known. */
  readonly except?: readonly string[];
  readonly method: Method;
  /** The seed for the search's own random choices. The same request gives the same result on any machine. */
  readonly seed: number;
  /** The maximum number of walks, or null for no limit. */
  readonly runs: number | null;
  /** The maximum number of states to explore exhaustively, or null for the default limit. */
  readonly states: number | null;
  /** This worker's position among those that share the search. It runs walks `index`, `index + of`, and so on. */
  readonly worker: { readonly index: number; readonly of: number };
}

/** What has been explored so far. */
export interface Explored {
  /** The number of walks played. */
  readonly runs: number;
  /** The number of distinct states seen: abstract signatures for walks, and full states for exhaustive exploration. */
  readonly states: number;
  /** The depth that exhaustive exploration has completed. It's 0 for walks. */
  readonly depth: number;
  /** The number of states found but not yet expanded. It's 0 for walks. */
  readonly frontier: number;
  /** The total work: queue entries and interventions processed by both methods and by shrinking. */
  readonly steps: number;
  /** Whether everything within the fault budget and time span was explored. This proves nothing beyond those bounds. */
  readonly complete: boolean;
}

/** Used in place of a monitor ID when the failure is an error thrown by protocol code. */
export const FAULT = "fault";

/** A counterexample. */
export interface Found {
  /** The script text. It reproduces the same violation in the browser and in the CLI. */
  readonly script: string;
  /** The violated monitor's ID (or {@link FAULT}), and whether the settings at that time guarantee its invariant. */
  readonly monitor: string;
  readonly guaranteed: boolean;
  /** The monitor's title, and its result in both wordings. */
  readonly title: string;
  readonly eli5: string;
  readonly expert: string;
  /** The time of the violation, in simulated µs. */
  readonly at: Micros;
  /** The number of interventions that the search added, and the number of trace events up to the violation. */
  readonly interventions: number;
  readonly events: number;
}

/** A progress report. Reports are frequent, so the caller can check the wall time and stop after any of them. */
export interface Report {
  readonly phase: "walks" | "exhaustive" | "shrinking";
  readonly explored: Explored;
  /** The counterexample as shrunk so far, or null if none has been found. */
  readonly best: Found | null;
}

/** The result of a search. Finding nothing isn't a proof of correctness, so `explored` reports the coverage. */
export interface Outcome {
  readonly found: Found | null;
  readonly explored: Explored;
}
