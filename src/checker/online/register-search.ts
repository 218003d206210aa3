/**
 * Searches incrementally for a linearization of a register's operations. After each return, it keeps all configurations
 * that explain the history so far (Wing & Gong 1993, in Lowe's just-in-time form). An empty set means that the history
 * is not linearizable. If the set grows too large, the answer is unknown.
 */
import {
  dominates,
  forget,
  holding,
  invoke,
  returnRead,
  returnWrite,
  withdraw,
  type Configuration,
  type Pending,
} from "./register.ts";

/**
 * The maximum number of alternative explanations of the history (configurations) to track. Above this, the search gives
 * up and the answer is unknown.
 */
export const MAX_CONFIGURATIONS = 2_000;
/** The immutable search state for one key. */
export interface Search {
  readonly pending: ReadonlyMap<number, Pending>;
  /** The IDs of pending writes whose outcome will never be known. */
  readonly unknown: ReadonlySet<number>;
  readonly configurations: readonly Configuration[];
  /** True if the search exceeded its budget and has stopped. */
  readonly exhausted: boolean;
}

/**
 * Starts a search for a register that holds one of `values`. `lingering` lists earlier writes that may still take
 * effect.
 */
export function startSearch(
  values: readonly unknown[],
  lingering: readonly Pending[] = [],
): Search {
  return {
    pending: new Map(lingering.map((write) => [write.id, write])),
    unknown: new Set(lingering.map((write) => write.id)),
    configurations: [...new Set(values)].map(holding),
    exhausted: false,
  };
}

export function begin(search: Search, op: Pending): Search {
  if (search.exhausted) return search;
  return {
    ...search,
    pending: new Map(search.pending).set(op.id, op),
    configurations: search.configurations.map((at) => invoke(at, op)),
  };
}

/**
 * Updates the search when an operation returns. `answer` is the result of a read. If the search has no configurations
 * (possible explanations) left afterward, the history is not linearizable.
 */
export function end(
  search: Search,
  id: number,
  outcome: "ok" | "fail" | "unknown",
  answer: unknown,
): Search {
  const op = search.pending.get(id);
  if (op === undefined || search.exhausted) return search;
  if (outcome === "unknown" && op.f === "write")
    return tidy({ ...search, unknown: new Set(search.unknown).add(id) });
  const pending = new Map(search.pending);
  pending.delete(id);
  const configurations = search.configurations.flatMap((at) => {
    if (op.f === "read")
      return outcome === "ok" ? returnRead(at, id, answer, pending.values()) : [forget(at, id)];
    return outcome === "ok" ? returnWrite(at, op) : withdraw(at, id);
  });
  return tidy({ ...search, pending, configurations });
}

/**
 * Shrinks the search state by dropping redundant configurations (possible explanations of the history). Also forgets
 * unknown-outcome writes that have taken effect in every configuration.
 */
function tidy(search: Search): Search {
  const isUnknown = (id: number) => search.unknown.has(id);
  let configurations: readonly Configuration[] = search.configurations;
  if (configurations.length > MAX_CONFIGURATIONS)
    return { ...search, configurations: [], exhausted: true };
  if (configurations.length > 1) {
    const kept: Configuration[] = [];
    for (const at of configurations) {
      if (kept.some((other) => dominates(other, at, isUnknown))) continue;
      for (let i = kept.length - 1; i >= 0; i--)
        if (dominates(at, kept[i]!, isUnknown)) kept.splice(i, 1);
      kept.push(at);
    }
    configurations = kept;
  }
  const settled = [...search.unknown].filter(
    (id) => configurations.length > 0 && configurations.every((at) => at.done.includes(id)),
  );
  if (settled.length === 0) return { ...search, configurations };
  const pending = new Map(search.pending);
  const unknown = new Set(search.unknown);
  for (const id of settled) {
    pending.delete(id);
    unknown.delete(id);
    configurations = configurations.map((at) => forget(at, id));
  }
  return { ...search, pending, unknown, configurations };
}

// ── Complete histories ──────────────────────────────────────────────────────────────────────────────────────────

/** An operation in a complete history, with numeric start and end positions. `ended` is null if it never returned. */
export interface Interval {
  readonly id: number;
  readonly f: "read" | "write";
  /** The value written or read. */
  readonly value: unknown;
  readonly began: number;
  readonly ended: number | null;
  readonly outcome: "ok" | "fail" | "unknown";
}

/** Returns whether a register's history is linearizable, or null if the search exceeds its budget. */
export function hasOrder(
  history: readonly Interval[],
  initial: readonly unknown[],
  lingering: readonly Pending[] = [],
): boolean | null {
  const endpoints = history.flatMap((op) => [
    { time: op.began, returns: 0, op },
    ...(op.ended === null ? [] : [{ time: op.ended, returns: 1, op }]),
  ]);
  // On a tie, calls come first, so an operation that starts just as another ends counts as concurrent with it.
  endpoints.sort((a, b) => a.time - b.time || a.returns - b.returns);
  let search = startSearch(initial, lingering);
  for (const { op, returns } of endpoints) {
    search =
      returns === 1
        ? end(search, op.id, op.outcome, op.value)
        : begin(search, { id: op.id, f: op.f, value: op.f === "write" ? op.value : null });
    if (search.exhausted) return null;
    if (search.configurations.length === 0) return false;
  }
  return true;
}

/**
 * Shrinks a nonlinearizable history to a small subset that is still nonlinearizable. All operations on a value are
 * removed together, because a read without its write would prove nothing. Reads are then removed individually.
 */
export function smallest(
  history: readonly Interval[],
  initial: readonly unknown[],
  lingering: readonly Pending[],
): readonly Interval[] {
  let kept = history;
  const without = (drop: (op: Interval) => boolean) => {
    const rest = kept.filter((op) => !drop(op));
    if (rest.length < kept.length && hasOrder(rest, initial, lingering) === false) kept = rest;
  };
  // Try removing large groups of values first, starting with halves, because most of a long history is irrelevant to
  // the violation.
  const values = [...new Set(history.map((op) => op.value))];
  for (let size = Math.ceil(values.length / 2); size >= 1; size = Math.floor(size / 2)) {
    for (let i = 0; i < values.length; i += size) {
      const group = new Set(values.slice(i, i + size));
      without((op) => group.has(op.value));
    }
  }
  for (const op of history) if (op.f === "read") without((interval) => interval === op);
  return kept;
}
