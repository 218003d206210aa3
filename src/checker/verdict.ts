/** The types that describe the result of checking a complete history. */

/**
 * The consistency models that can be checked, named as in the literature and ordered from strongest to weakest within
 * each family.
 */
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

/**
 * A checker never guesses. It answers `unknown` if the budget runs out or the consistency model doesn't apply to the
 * history.
 */
export type Answer = "yes" | "no" | "unknown";

export interface Verdict {
  readonly consistency: Consistency;
  readonly answer: Answer;
  /**
   * For "yes", the operation IDs in a valid order, if the model is defined by a single order (linearizable, sequential,
   * serializable).
   */
  readonly witness?: readonly number[];
  /**
   * For "no", the IDs of operations that together have no valid order. Apart from `sources`, the set is minimal unless
   * the budget ran out: making any one outcome unknown would allow a valid order. There are two exceptions. For a long
   * history, the evidence starts from the last known state (`offline/linearizable/window.ts`), and for a precheck, it
   * is the operations named in the message (`offline/prechecks/`).
   */
  readonly evidence?: readonly number[];
  /**
   * For "no", the evidence operations that are included only because they produced a value that another one saw, such
   * as the enqueue of a dequeued element. Their return times don't matter. Omitted if there are too many to show.
   */
  readonly sources?: readonly number[];
  /**
   * For "no", the ID of the offending operation. For a search, this is the last operation to return in the shortest
   * invalid prefix.
   */
  readonly last?: number;
  /**
   * For "no", a few partial orders of the evidence for the diagram, longest first. Each one is a dead end that no
   * remaining operation can extend. Empty if there are too many operations to draw.
   */
  readonly tried?: readonly (readonly number[])[];
  /** For "no" on transactions, the dependencies that form a cycle. Each one starts where the previous one ends. */
  readonly cycle?: readonly Arrow[];
  /** The anomaly's name in the literature: `CyclicCO`, `G1c`, `G-single`, `stale read`. */
  readonly anomaly?: string;
  /** The explanation at each level. Both are empty for "yes". */
  readonly eli5: string;
  readonly expert: string;
  /** The number of states explored. */
  readonly explored: number;
}

/** A dependency that requires one transaction to precede another. */
export interface Arrow {
  /** `from` and `to` are operation IDs. */
  readonly from: number;
  readonly to: number;
  readonly kind: "ww" | "wr" | "rw" | "real time" | "session";
  /** A clause that explains the dependency. */
  readonly reason: string;
}

/** The resource limits for one verdict. */
export interface Budget {
  /** The maximum number of states to explore. */
  readonly states: number;
  /** The maximum bytes that a search may use for visited states, by its own estimate. Defaults to {@link DEFAULT_MEMORY_LIMIT}. */
  readonly memory?: number;
  /** Polled periodically. Returning true cancels the search, which then answers `unknown`. */
  stop?(): boolean;
  /** Called periodically with the most operations that the search has placed so far and the total number to place. */
  progress?(placed: number, of: number): void;
}

/** The default memory limit in bytes. It keeps the process under 1 GB, including the history and garbage. */
export const DEFAULT_MEMORY_LIMIT = 256_000_000;

/** The default budget, which is enough for any history small enough for a person to read. */
export const DEFAULT_BUDGET: Budget = { states: 20_000_000 };
