import type { HistoryOperation } from "../operation.ts";

/**
 * The sequential specification of a data type: which results each operation may return in each state. A lesson can
 * define its own model.
 *
 * `S` is the type of the state, which must be immutable.
 */
export interface Model<S> {
  /** The name that users select the model by, as in `--model cas-register`. */
  readonly id: string;
  readonly title: string;
  /** A one-sentence description of the object and its operations. */
  readonly help: string;
  /** The function names (`f`) that the model supports. */
  readonly functions: readonly string[];
  readonly initial: S;
  /** Returns a key's initial state. Needed only if some keys don't start at `initial`. */
  initialOf?(this: void, key: string | null): S;
  /**
   * With `by key`, each key is an independent object and `S` is the state of one key (linearizability is local: Herlihy
   * & Wing 1990, Theorem 1). With `whole`, a single object holds all keys.
   */
  readonly partition: "by key" | "whole";
  /**
   * Returns the possible states after the operation, or an empty list if its result is impossible in `state`. For an
   * unknown outcome, ignores the result and returns every state that a successful operation could lead to. Called for a
   * failed operation only if `failureIsObservation` returns true.
   */
  step(state: S, op: HistoryOperation): readonly S[];
  /** Returns a value that is the same for two states if and only if they are equal. */
  fingerprint(state: S): string | number;
  /**
   * Returns true if the operation, given its outcome, only observes the state. The search places such an operation as
   * soon as its result is valid, because placing it later can't help.
   */
  readsOnly(op: HistoryOperation): boolean;
  /**
   * Returns true if a failed operation reveals something about the state. By default, failed operations are ignored.
   */
  failureIsObservation?(op: HistoryOperation): boolean;
  /** Whether an operation's effect depends on the calling process, as with a lock's owner. */
  readonly byProcess?: boolean;
  /** Optional hints that prune the search. They affect only speed, not correctness. */
  readonly pruningHints?: PruningHints<S>;
  /**
   * Returns the state right after a successful operation if the operation alone determines it, otherwise undefined. A
   * proof can start from such a state.
   */
  stateAfter?(this: void, op: HistoryOperation): S | undefined;
  /** Returns true if `op` wrote the value that `read` saw. Used only in proofs, to show where a value came from. */
  isSource?(this: void, op: HistoryOperation, read: HistoryOperation): boolean;
  /**
   * Returns a model with fewer states that gives the same verdict for these operations on one object, and for any
   * subset of them.
   */
  narrowedTo?(
    this: void,
    operations: readonly HistoryOperation[],
  ): Pick<Model<S>, "step" | "readsOnly">;
  /** Returns an error message if the operation is malformed, otherwise null. */
  validate?(op: HistoryOperation): string | null;
}

/** Facts about a data type, beyond its single steps, that let the search skip branches. */
export interface PruningHints<S> {
  /** True if these hints are valid only for an object that starts empty. */
  readonly assumesEmpty?: boolean;
  /**
   * `needs` returns the fingerprint of the only state in which the operation's result is valid, and `makes` returns the
   * fingerprint of the state it always produces. Each returns null if there is no such state. Provide them only if
   * every update in the model produces a fixed state.
   */
  needs?(this: void, op: HistoryOperation): string | number | null;
  makes?(this: void, op: HistoryOperation): string | number | null;
  /**
   * Returns true if the operation's result is still reachable from `state` without a reset. {@link restarts} identifies
   * the operations that are resets, and {@link begins} identifies the resets that could lead to a given read's result.
   */
  isReachable?(this: void, state: S, op: HistoryOperation): boolean;
  restarts?(this: void, op: HistoryOperation): boolean;
  begins?(this: void, read: HistoryOperation): (op: HistoryOperation) => boolean;
  /**
   * Returns a predicate for operations that a real-time search can place as soon as they are valid, without branching.
   */
  eager?(
    this: void,
    certain: readonly HistoryOperation[],
    optional: readonly HistoryOperation[],
  ): (op: HistoryOperation) => boolean;
  /**
   * Returns a predicate for unknown-outcome operations that could help explain the certain ones. The search skips the
   * rest.
   */
  mayMatter?(this: void, certain: readonly HistoryOperation[]): (op: HistoryOperation) => boolean;
  /** Returns pairs of operations in which the first must precede the second, as inferred from real-time order. */
  precedence?(
    this: void,
    certain: readonly HistoryOperation[],
    optional: readonly HistoryOperation[],
  ): readonly (readonly [HistoryOperation, HistoryOperation])[];
  /**
   * Returns a predicate that is true if an unknown-outcome operation would, in the given state, consume something that
   * a certain operation needs.
   */
  wastes?(
    this: void,
    certain: readonly HistoryOperation[],
    optional: readonly HistoryOperation[],
  ): (state: S, op: HistoryOperation) => boolean;
  /** Returns a ranking function for candidate operations. The search tries the lowest rank first. */
  rank?(this: void, certain: readonly HistoryOperation[]): (op: HistoryOperation) => number;
}

/** A model whose state type is opaque to callers. */
// oxlint-disable-next-line typescript/no-explicit-any -- states of different models meet in lists; only the model itself reads them
export type AnyModel = Model<any>;
