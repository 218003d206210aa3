/**
 * Computes Lamport's happened-before relation over trace rows. Events on one node are ordered, and a message is sent
 * before it's delivered. Events that the relation doesn't order are concurrent (Lamport 1978, “Time, Clocks, and the
 * Ordering of Events in a Distributed System”). Both the page and the worker use this module.
 */
import type { NodeId } from "../../sim/behavior.ts";
import type { TraceRow } from "./frame.ts";

/**
 * The fields of an event log entry that are needed to compute happened-before. Entries must have increasing IDs, with
 * causes before effects.
 */
export type CausalRow = Pick<TraceRow, "id" | "type" | "node" | "message" | "cause" | "of">;

/**
 * Events that happen to a message in flight. The event log lists them under the sender, but they don't count as the
 * sender's events.
 */
const FATES = ["drop", "held", "stalled", "resent"] as const;
const IN_FLIGHT_EVENTS: ReadonlySet<TraceRow["type"]> = new Set([
  "duplicate",
  "retransmit",
  ...FATES,
]);
const ENDS: ReadonlySet<TraceRow["type"]> = new Set(["deliver", ...FATES]);

/** Returns the node on which a row's event happened, or null for link events, interventions, and verdicts. */
export function processOf(row: CausalRow): NodeId | null {
  return IN_FLIGHT_EVENTS.has(row.type) ? null : row.node;
}

/** How an event relates to a selected event: concurrent with it, in its causal past or future, or the event itself. */
export const CONCURRENT = 0;
export const PAST = 1;
export const FUTURE = 2;
export const ITSELF = 3;

/** The causal past and future of one event. {@link HappenedBefore.widen} extends it as the trace grows. */
export interface Cone {
  /** The event's index in the event log. */
  readonly at: number;
  /**
   * How each of the first `length` events relates to this one: {@link CONCURRENT}, {@link PAST}, {@link FUTURE}, or
   * {@link ITSELF}.
   */
  sides: Uint8Array;
  length: number;
  /** The number of node events that happened before this event. */
  past: number;
  /** The number of node events that this event happened before. */
  future: number;
  /** The number of node events that are concurrent with this event. */
  concurrent: number;
}

const NONE = -1;

/**
 * The happened-before relation over a growing list of events, which are identified by index. It stores only each
 * event's direct predecessors (at most three). Finding an event's causal past and future takes one pass over the list.
 */
export class HappenedBefore {
  readonly #rows: CausalRow[] = [];
  /** For each row, the index of the previous event on the same node. */
  readonly #before: number[] = [];
  /** For each row, the index of the event that sent its message. */
  readonly #origin: number[] = [];
  /**
   * For each event, the index of the event that caused it. It's set only if the event or its cause belongs to no node,
   * as with interventions.
   */
  readonly #outside: number[] = [];
  readonly #last = new Map<NodeId, number>();
  readonly #sent = new Map<number, number>();

  get length(): number {
    return this.#rows.length;
  }

  push(row: CausalRow): void {
    const at = this.#rows.length;
    const process = processOf(row);
    this.#before.push(process === null ? NONE : (this.#last.get(process) ?? NONE));
    this.#origin.push(this.#originOf(row));
    this.#outside.push(this.#outsideOf(row));
    this.#rows.push(row);
    if (process !== null) this.#last.set(process, at);
    if (row.type === "send" || row.type === "duplicate") this.#sent.set(row.message, at);
  }

  /** Keeps only the first `length` events. This is needed when the run forks into a new branch. */
  truncate(length: number): void {
    for (let at = this.#rows.length - 1; at >= length; at--) {
      const row = this.#rows[at]!;
      const process = processOf(row);
      if (process !== null) {
        const before = this.#before[at]!;
        if (before === NONE) this.#last.delete(process);
        else this.#last.set(process, before);
      }
      if (this.#sent.get(row.message) === at) this.#sent.delete(row.message);
    }
    for (const list of [this.#rows, this.#before, this.#origin, this.#outside])
      list.length = Math.min(list.length, length);
  }

  /** Returns the index of the row with this ID, or -1 if there is none. */
  indexOf(id: number): number {
    let low = 0;
    let high = this.#rows.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#rows[middle]!.id < id) low = middle + 1;
      else high = middle;
    }
    return this.#rows[low]?.id === id ? low : NONE;
  }

  /** Returns the causal past and future of the event at this index. */
  cone(at: number): Cone {
    const cone: Cone = {
      at,
      sides: new Uint8Array(this.#rows.length),
      length: at + 1,
      past: 0,
      future: 0,
      concurrent: 0,
    };
    const { sides } = cone;
    sides[at] = PAST;
    for (let i = at; i >= 0; i--) {
      if (sides[i] !== PAST) {
        this.#count(cone, i, CONCURRENT);
        continue;
      }
      for (const list of [this.#before, this.#origin, this.#outside]) {
        const earlier = list[i]!;
        if (earlier !== NONE) sides[earlier] = PAST;
      }
      this.#count(cone, i, i === at ? ITSELF : PAST);
    }
    sides[at] = ITSELF;
    this.widen(cone);
    return cone;
  }

  /** Updates `cone`, an event's causal past and future, with the events that were added since it was computed. */
  widen(cone: Cone): void {
    const { length } = this.#rows;
    if (cone.sides.length < length) {
      const sides = new Uint8Array(Math.max(length, Math.ceil(cone.sides.length * 1.5)));
      sides.set(cone.sides);
      cone.sides = sides;
    }
    const { sides } = cone;
    const after = (earlier: number): boolean => earlier >= cone.at && sides[earlier]! >= FUTURE;
    for (let i = cone.length; i < length; i++) {
      const follows =
        after(this.#before[i]!) || after(this.#origin[i]!) || after(this.#outside[i]!);
      sides[i] = follows ? FUTURE : CONCURRENT;
      this.#count(cone, i, sides[i]!);
    }
    cone.length = length;
  }

  #count(cone: Cone, at: number, side: number): void {
    if (processOf(this.#rows[at]!) === null) return;
    if (side === PAST) cone.past++;
    else if (side === FUTURE) cone.future++;
    else if (side === CONCURRENT) cone.concurrent++;
  }

  #originOf(row: CausalRow): number {
    if (ENDS.has(row.type)) return this.#sent.get(row.message) ?? NONE;
    return row.type === "duplicate" ? (this.#sent.get(row.of ?? 0) ?? NONE) : NONE;
  }

  /** Interventions and verdicts don't belong to a node, so only the `cause` field links them to other events. */
  #outsideOf(row: CausalRow): number {
    if (row.cause <= 0) return NONE;
    const cause = this.indexOf(row.cause);
    if (cause === NONE) return NONE;
    return row.node === null || this.#rows[cause]!.node === null ? cause : NONE;
  }
}

/** A node's event, paired with its vector clock. */
export interface Stamped<R extends CausalRow> {
  readonly row: R;
  readonly node: NodeId;
  /**
   * For each node, how many of its events are in this event's causal past. The event itself counts, and a missing node
   * means 0.
   */
  readonly clock: Readonly<Record<NodeId, number>>;
}

/**
 * Yields the vector clock of every node event, in row order (Fidge 1988, Mattern 1989). One event happened before
 * another if and only if its clock is less. Link events, interventions, and verdicts are skipped. If a message was sent
 * before the first row, its delivery doesn't merge the sender's clock.
 */
export function* vectorClocks<R extends CausalRow>(rows: Iterable<R>): Generator<Stamped<R>> {
  const now = new Map<NodeId, Readonly<Record<NodeId, number>>>();
  const sent = new Map<number, Readonly<Record<NodeId, number>>>();
  for (const row of rows) {
    if (row.type === "duplicate") {
      const known = sent.get(row.of ?? 0);
      if (known) sent.set(row.message, known);
    }
    const node = processOf(row);
    if (node === null) continue;
    const clock: Record<NodeId, number> = { ...now.get(node) };
    if (row.type === "deliver") {
      for (const [other, count] of Object.entries(sent.get(row.message) ?? {}))
        clock[other] = Math.max(clock[other] ?? 0, count);
    }
    clock[node] = (clock[node] ?? 0) + 1;
    now.set(node, clock);
    if (row.type === "send") sent.set(row.message, clock);
    yield { row, node, clock };
  }
}
