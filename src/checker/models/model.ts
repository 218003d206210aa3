import type { HistoryOperation } from "../operation.ts";

/**
 * A kind of object, as a sequential specification: what each operation may answer in each state, one after another.
 * A lesson may bring its own.
 *
 * `S` is its state: immutable.
 */
export interface Model<S> {
  /** As people name it: `--model cas-register`. */
  readonly id: string;
  readonly title: string;
  /** One sentence: the object and its operations. */
  readonly help: string;
  /** Every `f` that it knows. */
  readonly functions: readonly string[];
  readonly initial: S;
  /** What an object of its own began as, where that is not `initial` for every key. */
  initialOf?(this: void, key: string | null): S;
  /**
   * `by key`: the history of each key is an object of its own, and `S` is the state of one (linearizability is local:
   * Herlihy & Wing 1990, Theorem 1). `whole`: one object holds all keys.
   */
  readonly partition: "by key" | "whole";
  /**
   * The states in which the object may be after the operation has had its answer; none when it cannot have had it. An
   * operation of unknown outcome: its effect, whatever it answered, so that every state after an ok one is among these.
   * A failed one: only asked where `failureTells`.
   */
  step(state: S, op: HistoryOperation): readonly S[];
  /** The same for equal states, different for different ones. */
  fingerprint(state: S): string | number;
  /**
   * Whether the operation, ended as it did, only looks: wherever it can have had its answer and leaves the state as it
   * is, it may as well happen there as later.
   */
  readsOnly(op: HistoryOperation): boolean;
  /** Whether a failed operation says something about the state; without it, none does, and it never happened. */
  failureTells?(op: HistoryOperation): boolean;
  /** Whether it matters who asked (a lock's owner). */
  readonly byProcess?: boolean;
  /** What lets a search end early; a model without it is judged as rightly, only slower. */
  readonly pruningHints?: PruningHints<S>;
  /** The state right after an ok operation, whatever was before; undefined where it does not tell. A proof can begin there. */
  stateAfter?(this: void, op: HistoryOperation): S | undefined;
  /** Whether an operation writes what another one saw. Only proofs ask, to show where a value came from. */
  isSource?(this: void, op: HistoryOperation, look: HistoryOperation): boolean;
  /** A model with fewer states that gives the same verdict on these operations of one object, and on any part of them. */
  narrowedTo?(
    this: void,
    operations: readonly HistoryOperation[],
  ): Pick<Model<S>, "step" | "readsOnly">;
  /** What is wrong with the operation as somebody wrote it down; null when nothing is. */
  validate?(op: HistoryOperation): string | null;
}

/** What follows from how an object works, beyond single steps. */
export interface PruningHints<S> {
  /** Whether all this holds only for an object that began empty. */
  readonly assumesEmpty?: boolean;
  /**
   * The fingerprint of the only state in which the operation can have had its answer, and of the state that it leaves
   * whatever was before; null where there is no such one. Given by models whose every change leaves such a state.
   */
  needs?(this: void, op: HistoryOperation): string | number | null;
  makes?(this: void, op: HistoryOperation): string | number | null;
  /**
   * Whether the operation can still get its answer when the state is this and nothing comes before it that {@link begins}
   * what it saw. Only an operation that {@link restarts} can begin anything.
   */
  mayYet?(this: void, state: S, op: HistoryOperation): boolean;
  restarts?(this: void, op: HistoryOperation): boolean;
  begins?(this: void, look: HistoryOperation): (op: HistoryOperation) => boolean;
  /** Whether an operation may, in real time, as well happen now as later wherever it can happen now. */
  eager?(
    this: void,
    certain: readonly HistoryOperation[],
    optional: readonly HistoryOperation[],
  ): (op: HistoryOperation) => boolean;
  /** Whether an operation of unknown outcome can help to explain what certainly happened; else it need not be tried. */
  mayMatter?(this: void, certain: readonly HistoryOperation[]): (op: HistoryOperation) => boolean;
  /** Pairs of operations of which the first must come before the second, as follows from real time. */
  precedence?(
    this: void,
    certain: readonly HistoryOperation[],
    optional: readonly HistoryOperation[],
  ): readonly (readonly [HistoryOperation, HistoryOperation])[];
  /** Whether an operation of unknown outcome would, in this state, take away what one that certainly happened needs. */
  wastes?(
    this: void,
    certain: readonly HistoryOperation[],
    optional: readonly HistoryOperation[],
  ): (state: S, op: HistoryOperation) => boolean;
  /** Which of several operations that may come next is tried first: that with the least number. */
  rank?(this: void, certain: readonly HistoryOperation[]): (op: HistoryOperation) => number;
}

/** A model whose states nobody outside looks at. */
// oxlint-disable-next-line typescript/no-explicit-any -- states of different models meet in lists; only the model itself reads them
export type AnyModel = Model<any>;
