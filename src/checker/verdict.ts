/** What a judge says of a whole history. */

/** What may be asked of a history, weakest last in each family, by the literature's names. */
export type Consistency =
  | "linearizable"
  | "sequential"
  | "causal-memory"
  | "causal-convergence"
  | "causal"
  | "pram"
  | "read-your-writes"
  | "monotonic-reads"
  | "monotonic-writes"
  | "writes-follow-reads"
  | "eventual"
  | "strict-serializable"
  | "serializable"
  | "repeatable-read"
  | "strong-session-snapshot-isolation"
  | "snapshot-isolation"
  | "read-committed"
  | "read-uncommitted";

/** Never a guess: `unknown` when the budget was spent, or the question has no meaning for this history. */
export type Answer = "yes" | "no" | "unknown";

export interface Verdict {
  readonly consistency: Consistency;
  readonly answer: Answer;
  /** Yes: operation ids in an order that explains everything, where one order does (linearizable, sequential, serializable). */
  readonly witness?: readonly number[];
  /**
   * No: ids of operations that together have no order. None of them can be left out, where the budget sufficed to find
   * out: with its end unheard (it may happen at any time after its call, or never) the rest has one. Sources apart.
   * A long history is proved from its last certain state instead (`linearizable/window.ts`), and what one pass finds by
   * the operations that its sentence names (`one-pass/`).
   */
  readonly evidence?: readonly number[];
  /**
   * No: those of the culprits that are there only because others' answers come from them, such as the enqueue of what was
   * dequeued; when they ended does not matter. Missing where there are too many for anybody to look at.
   */
  readonly sources?: readonly number[];
  /** No: the accused operation. A search names the last to return in the smallest prefix that cannot be explained. */
  readonly last?: number;
  /**
   * No: orders of the culprits as one would try them by hand, longest first. After each, none of those that are
   * left can come next. At most a handful, for a picture; none where there are too many operations for one.
   */
  readonly tried?: readonly (readonly number[])[];
  /** No, of transactions: dependencies that form a cycle. Each begins where the one before ends. */
  readonly cycle?: readonly Arrow[];
  /** The anomaly's name in the literature: `CyclicCO`, `G1c`, `G-single`, `stale read`. */
  readonly anomaly?: string;
  /** One sentence each; empty for yes. */
  readonly eli5: string;
  readonly expert: string;
  /** How many states were looked at. */
  readonly explored: number;
}

/** One transaction must come before another. */
export interface Arrow {
  /** Operation ids. */
  readonly from: number;
  readonly to: number;
  readonly kind: "ww" | "wr" | "rw" | "real time" | "session";
  /** Why, as a clause. */
  readonly reason: string;
}

/** How much may be spent on a verdict. */
export interface Budget {
  /** States that may be looked at, at most. */
  readonly states: number;
  /** Bytes that a search may use to remember states, by its own estimate. Left out: {@link MEMORY}. */
  readonly memory?: number;
  /** Asked now and then: true ends the search, which then answers `unknown`. */
  stop?(): boolean;
  /** Told now and then how many operations of the history have been placed at most, of how many. */
  progress?(placed: number, of: number): void;
}

/** With the history and garbage, a process then stays under 1 GB. */
export const MEMORY = 256_000_000;

/** Enough for every history that a person looks at. */
export const DEFAULT_BUDGET: Budget = { states: 20_000_000 };
