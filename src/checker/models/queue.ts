import type { HistoryOperation } from "../operation.ts";
import { canonicalString } from "../value.ts";
import type { Model } from "./model.ts";

/** The queued elements as canonical strings, oldest first. */
type Waiting = readonly string[];

/** Models a FIFO queue that starts empty. */
export const queue: Model<Waiting> = {
  id: "queue",
  title: "FIFO queue",
  help: "First in, first out: enqueue, dequeue (nil when empty), and drain (all elements, in order).",
  functions: ["enqueue", "dequeue", "drain"],
  initial: [],
  partition: "by key",
  step(state, op) {
    if (op.f === "enqueue") return [[...state, canonicalString(op.input)]];
    if (op.f === "drain") {
      if (op.outcome === "unknown") return [[]];
      const drained = Array.isArray(op.output) ? op.output.map(canonicalString) : [];
      return canonicalString(drained) === canonicalString(state) ? [[]] : [];
    }
    if (op.outcome === "unknown") return state.length === 0 ? [] : [state.slice(1)];
    if ((op.output ?? null) === null) return state.length === 0 ? [state] : [];
    return state[0] === canonicalString(op.output) ? [state.slice(1)] : [];
  },
  fingerprint: canonicalString,
  stateAfter: (op) =>
    op.f === "drain" || (op.f === "dequeue" && takenBy(op).length === 0) ? [] : undefined,
  isSource: (op, read) => op.f === "enqueue" && takenBy(read)[0] === canonicalString(op.input),
  pruningHints: {
    assumesEmpty: true,
    // If values are unique and nothing drains the queue, a dequeue can be ordered as soon as its element is at the
    // head. No other operation can take that element, and concurrent enqueues don't affect it.
    eager(certain, optional) {
      const all = [...certain, ...optional];
      const sure = areDifferent(all) && all.every((op) => op.f !== "drain");
      return (op) => sure && op.f === "dequeue";
    },
    mayMatter(certain) {
      const taken = new Set(certain.flatMap(takenBy));
      return (op) => op.f !== "enqueue" || taken.has(canonicalString(op.input));
    },
    rank(certain) {
      const takers = takersOf(certain);
      return (op) =>
        (op.f === "enqueue" ? takers.get(canonicalString(op.input))?.returned : op.returned) ??
        Infinity;
    },
    precedence(certain, optional) {
      const all = [...certain, ...optional];
      if (!areDifferent(all)) return [];
      const takers = takersOf(certain);
      const othersTake = optional.some((op) => op.f !== "enqueue");
      const passages = all
        .filter(
          (op) =>
            op.f === "enqueue" && (op.outcome === "ok" || takers.has(canonicalString(op.input))),
        )
        .map((enqueue) => ({ enqueue, taker: takers.get(canonicalString(enqueue.input)) }))
        .sort((a, b) => a.enqueue.called - b.enqueue.called);
      return precedenceOf(passages, othersTake);
    },
    wastes(certain, optional) {
      const takers = takersOf(certain);
      const sure = areDifferent([...certain, ...optional]);
      return (waiting, op) => sure && op.f === "dequeue" && takers.has(waiting[0] ?? "");
    },
  },
  readsOnly: (op) => op.f === "dequeue" && op.outcome === "ok" && (op.output ?? null) === null,
};

/** Returns true if no value is enqueued twice. With duplicates, there is no way to tell which copy a dequeue took. */
function areDifferent(operations: readonly HistoryOperation[]): boolean {
  const values = operations
    .filter((op) => op.f === "enqueue")
    .map((op) => canonicalString(op.input));
  return new Set(values).size === values.length;
}

/** Returns the elements that an operation removed from the queue, as canonical strings. */
export function takenBy(op: HistoryOperation): readonly string[] {
  if (op.f === "drain" && Array.isArray(op.output)) return op.output.map(canonicalString);
  return op.f === "dequeue" && (op.output ?? null) !== null ? [canonicalString(op.output)] : [];
}

/** Maps each value to the operation that removed it. */
function takersOf(certain: readonly HistoryOperation[]): ReadonlyMap<string, HistoryOperation> {
  return new Map(certain.flatMap((op) => takenBy(op).map((text) => [text, op] as const)));
}

/**
 * The operations that added and removed one queue element. `taker` is undefined if no operation is known to have
 * removed the element.
 */
interface Passage {
  readonly enqueue: HistoryOperation;
  readonly taker: HistoryOperation | undefined;
}

/**
 * Infers the order of enqueues from the order in which their values left the queue. Returns (earlier, later) pairs of
 * enqueues. For each value, returns at most one pair that contradicts real time, because one is enough to show a
 * violation.
 *
 * @param passages Each value's enqueue and removal, sorted by when the enqueue was called.
 */
function precedenceOf(
  passages: readonly Passage[],
  othersTake: boolean,
): (readonly [HistoryOperation, HistoryOperation])[] {
  const pairs: (readonly [HistoryOperation, HistoryOperation])[] = [];
  /** Entry i is the queue element that was removed first, among those at index i or later in `passages`. */
  const firstTaken: Passage[] = [];
  for (let i = passages.length - 1; i >= 0; i--) {
    const later = firstTaken[i + 1];
    firstTaken[i] = later && takenAt(later) < takenAt(passages[i]!) ? later : passages[i]!;
  }
  passages.forEach((a, i) => {
    const end = a.enqueue.outcome === "ok" ? (a.enqueue.returned ?? Infinity) : Infinity;
    let j = i + 1;
    for (; j < passages.length && passages[j]!.enqueue.called < end; j++) {
      const b = passages[j]!;
      if (leavesFirst(a, b, othersTake)) pairs.push([a.enqueue, b.enqueue]);
      else if (leavesFirst(b, a, othersTake)) pairs.push([b.enqueue, a.enqueue]);
    }
    const later = firstTaken[j];
    if (later && leavesFirst(later, a, othersTake)) pairs.push([later.enqueue, a.enqueue]);
  });
  return pairs;
}

function takenAt({ taker }: Passage): number {
  return taker?.returned ?? Infinity;
}

/** Returns true if element `a` must have left the queue before element `b`, or if `a` left and `b` never did. */
function leavesFirst(a: Passage, b: Passage, othersTake: boolean): boolean {
  if (a.taker === undefined) return false;
  if (b.taker === undefined) return !othersTake;
  return takenAt(a) < b.taker.called;
}
