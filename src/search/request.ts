/**
 * The requests and reports that a search exchanges with its caller. They're plain data, so they can be sent to a
 * worker.
 */
import type { Script } from "../sim/intervention.ts";
import type { Micros } from "../sim/time.ts";
import type { FaultBudget } from "./fault-budget.ts";

/**
 * How to search. `both` starts with random walks. If they find nothing and the cluster is small, it also explores
 * exhaustively.
 */
export type Method = "walks" | "exhaustive" | "both";

/** Describes a search: the run to start from, the invariant to violate, and the limits. */
export interface SearchRequest {
  /**
   * The run to start from. Interventions after `from` are discarded. Settings in the script count as the user's
   * choices, so the search doesn't change them.
   */
  readonly script: Script;
  /**
   * Enables fuzzing, which looks for bugs in the lesson itself. Defaults to false. When fuzzing, the search can change
   * the script's parameters, and later resets those that don't matter to the failure. It also goes beyond the fault
   * model by setting clocks, wiping disks, and holding back timers and messages. Only violations of guaranteed
   * invariants count.
   */
  readonly hunting?: boolean;
  /** If true, the search ignores hints from the lesson's stored counterexamples (see `hints.ts`). */
  readonly unaided?: boolean;
  /** The time to search from, in simulated µs. If it's 0, each random run can use a different simulation seed. */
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
  /** The maximum number of random runs (walks) to try, or null for no limit. */
  readonly runs: number | null;
  /** The maximum number of states to explore exhaustively, or null for the default limit. */
  readonly states: number | null;
  /** This worker's index and the total number of workers. Worker 1 of 4 plays random walks 1, 5, 9, and so on. */
  readonly worker: { readonly index: number; readonly of: number };
}

/** Statistics on how much the search has explored so far. */
export interface Explored {
  /** The number of random runs (walks) played. */
  readonly runs: number;
  /**
   * The number of distinct states seen. Random walks count similar states as one, and exhaustive exploration doesn't.
   */
  readonly states: number;
  /** The depth that exhaustive exploration has completed, or 0 if only random walks have run. */
  readonly depth: number;
  /**
   * The number of states that exhaustive exploration has found but not yet explored, or 0 if only random walks have
   * run.
   */
  readonly frontier: number;
  /** The total work, as the number of queued events and interventions processed while searching and shrinking. */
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
  /** The violated monitor's ID, or {@link FAULT} if protocol code threw an error. */
  readonly monitor: string;
  /** Whether the system guaranteed the invariant under the settings at the time of the violation. */
  readonly guaranteed: boolean;
  /** The title of the violated invariant. */
  readonly title: string;
  /** A simple description of the violation, for children. */
  readonly eli5: string;
  /** A technical description of the violation. */
  readonly expert: string;
  /** The time of the violation, in simulated µs. */
  readonly at: Micros;
  /** The number of interventions that the search added. */
  readonly interventions: number;
  /** The number of trace events up to the violation. */
  readonly events: number;
}

/** A progress report. Reports are frequent, so the caller can check the wall time and stop after any of them. */
export interface Report {
  readonly phase: "walks" | "exhaustive" | "shrinking";
  readonly explored: Explored;
  /** The smallest counterexample so far, or null if none has been found. */
  readonly best: Found | null;
}

/** The result of a search. Finding nothing isn't a proof of correctness, so `explored` reports the coverage. */
export interface Outcome {
  readonly found: Found | null;
  readonly explored: Explored;
}
