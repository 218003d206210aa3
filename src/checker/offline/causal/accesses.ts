/**
 * Reduces a register history to what causal models and session guarantees need: each process's reads and writes in
 * program order, and the writes that each read could have read from. These models ignore real time.
 *
 * Failed operations and reads without a result are dropped. A write with an unknown outcome is kept only if its value
 * is read. It is ordered after its process's earlier operations but not before any later ones, because it could have
 * taken effect at any time after its call.
 */
import type { History, HistoryOperation } from "../../operation.ts";
import { canonicalString } from "../../value.ts";

/** Used in place of a write's index to indicate that a read returned the register's initial value. */
export const INITIAL = -1;
/** Used in place of a write's index to indicate that a read returned a value that was never written. */
export const NOBODY = -2;

export interface Access {
  /** The operation's ID in the history. */
  readonly id: number;
  readonly process: string;
  readonly writes: boolean;
  readonly key: string;
  /** The value written or read, as a canonical string. */
  readonly value: string;
  /** True for a write with an unknown outcome. */
  readonly open: boolean;
  /**
   * The index of the same process's previous read or write, or -1 if there is none. Skips writes with an unknown
   * outcome.
   */
  readonly previous: number;
  /**
   * For a read, the writes that it could have read from, as indexes in ascending order. The list starts with {@link
   * INITIAL} if the read returned the initial value. Reads of the same value share one array.
   */
  readonly candidates: readonly number[];
}

export interface Accesses {
  /** The reads and writes, in call order. */
  readonly list: readonly Access[];
  readonly processes: readonly string[];
}

/** For each supported function, whether it writes and which value represents an empty register. */
const FUNCTIONS: Readonly<Record<string, { writes: boolean; nothing: unknown }>> = {
  read: { writes: false, nothing: null },
  write: { writes: true, nothing: null },
  get: { writes: false, nothing: "" },
  put: { writes: true, nothing: "" },
  delete: { writes: true, nothing: "" },
};

/**
 * Returns null if the history has only reads and writes, otherwise a sentence explaining why it isn't a register
 * history.
 */
export function whyNotRegisters({ operations }: History): string | null {
  const other = operations.find((op) => !Object.hasOwn(FUNCTIONS, op.f));
  return other
    ? `This model applies only to reads and writes; the history has “${other.f}”.`
    : null;
}

/**
 * Extracts the reads and writes from a register history. If `only` is given, keeps just the operations with those IDs,
 * and also drops any read that could have read from an excluded write.
 */
export function accessesOf(history: History, only?: ReadonlySet<number>): Accesses {
  const lasting = history.operations
    .filter((op) => op.outcome === "ok" || (op.outcome === "unknown" && writes(op)))
    .toSorted((a, b) => a.called - b.called);
  const writers = writersOf(lasting);
  const isInitial = readsInitial(history);
  const chosen = lasting.filter((op) => {
    if (only && !only.has(op.id)) return false;
    if (writes(op)) return true;
    return !only || (writers.get(slot(op)) ?? []).every((id) => only.has(id));
  });
  const readSlots = new Set(chosen.filter((op) => !writes(op)).map(slot));
  const kept = chosen.filter((op) => op.outcome === "ok" || readSlots.has(slot(op)));
  const indexById = new Map(kept.map((op, index) => [op.id, index]));
  const shared = new Map<string, readonly number[]>();
  const candidatesOf = (read: HistoryOperation) => {
    const name = `${read.f} ${slot(read)}`;
    if (!shared.has(name))
      shared.set(name, [
        ...(isInitial(read) ? [INITIAL] : []),
        ...(writers.get(slot(read)) ?? []).map((id) => indexById.get(id)!),
      ]);
    return shared.get(name)!;
  };
  const last = new Map<string, number>();
  const list = kept.map((op, index): Access => {
    const previous = last.get(op.process) ?? -1;
    const open = op.outcome === "unknown";
    if (!open) last.set(op.process, index);
    return {
      id: op.id,
      process: op.process,
      writes: writes(op),
      key: op.key ?? "",
      value: valueOf(op),
      open,
      previous,
      candidates: writes(op) ? [] : candidatesOf(op),
    };
  });
  return { list, processes: [...new Set(kept.map((op) => op.process))] };
}

/** Returns the writes that succeeded or have an unknown outcome. */
export function lastingWrites(
  operations: readonly HistoryOperation[],
): readonly HistoryOperation[] {
  return operations.filter((op) => writes(op) && op.outcome !== "fail");
}

/** Returns the reads that succeeded. */
export function readsOf(operations: readonly HistoryOperation[]): readonly HistoryOperation[] {
  return operations.filter((op) => !writes(op) && op.outcome === "ok");
}

/** Maps each key–value pair to the IDs of the operations that wrote it. */
function writersOf(
  operations: readonly HistoryOperation[],
): ReadonlyMap<string, readonly number[]> {
  const writers = new Map<string, number[]>();
  for (const op of operations) {
    if (!writes(op)) continue;
    const known = writers.get(slot(op));
    if (known) known.push(op.id);
    else writers.set(slot(op), [op.id]);
  }
  return writers;
}

function writes(op: HistoryOperation): boolean {
  return FUNCTIONS[op.f]!.writes;
}

/** Returns a predicate that is true if a read returned its register's initial value. */
export function readsInitial({ initially = [] }: History): (read: HistoryOperation) => boolean {
  const values = new Map(initially.filter(writes).map((op) => [op.key, valueOf(op)]));
  return (read) =>
    valueOf(read) === (values.get(read.key) ?? canonicalString(FUNCTIONS[read.f]!.nothing));
}

/** Returns the value written or read, as a canonical string. */
export function valueOf(op: HistoryOperation): string {
  return canonicalString((writes(op) ? op.input : op.output) ?? FUNCTIONS[op.f]!.nothing);
}

/** Combines an operation's value and key into one map key. */
function slot(op: HistoryOperation): string {
  return op.key === null ? valueOf(op) : `${valueOf(op)} ${op.key}`;
}
