/**
 * A history as judges take it whole: client operations as intervals, in Jepsen's terms. Where it comes from (a run, a
 * file) and which system made it does not matter to them.
 */
import type { Outcome } from "../sim/behavior.ts";
import type { Micros } from "../sim/time.ts";

/** One client operation. */
export interface HistoryOperation {
  /** Its place in the history's list, from 0, in the order of calls. */
  readonly id: number;
  /** Who asked; a process has at most one operation open. */
  readonly process: string;
  /** `read`, `write`, `cas`, `append`, `enqueue`, …; what exists the model says. */
  readonly f: string;
  /** The object that it is about; null where the history has only one. */
  readonly key: string | null;
  /** The argument: the value written, `[from, to]` of a cas; null when there is none. */
  readonly input: unknown;
  /** What it answered; undefined unless it was ok and answered something. */
  readonly output: unknown;
  /** `fail`: it certainly had no effect. `unknown`: it may have its effect at any time after the call, or never. */
  readonly outcome: Outcome;
  /** Places among all calls and returns of the history, in the order of time; `returned` is null when it never did. */
  readonly called: number;
  readonly returned: number | null;
  /** Simulated µs, where the history comes from a run. */
  readonly time?: { readonly called: Micros; readonly returned: Micros | null };
  /** The line of its call in a file, from 1. */
  readonly line?: number;
  /** The line of its end, which has the answer, where that is another line. */
  readonly endLine?: number;
  /** Request and answer in short, where the values are too nested to be read: `put x 1 → revision 7`. */
  readonly label?: string;
}

/** A time in which the test disturbed the system: what Jepsen's nemesis did. */
export interface Fault {
  readonly label: string;
  /** Places among calls and returns; `to` is null when it lasts to the end. */
  readonly from: number;
  readonly to: number | null;
  /** In µs, where the history has times. */
  readonly time?: { readonly from: Micros; readonly to: Micros | null };
}

/** A whole history. */
export interface History {
  readonly operations: readonly HistoryOperation[];
  /** What made the object what it was before anybody asked, one after another. Left out: it began empty. */
  readonly initially?: readonly HistoryOperation[];
  /** The kind of object that its author had in mind, when that can be told. */
  readonly model?: string;
  readonly faults?: readonly Fault[];
}

/** One operation of a transaction, as Elle writes it: `["append", "x", 1]`, `["r", "x", [1]]`, `["w", "x", 1]`. */
export type MicroOperation = readonly [f: "append" | "r" | "w", key: string, value: unknown];

/** What a transaction did, with the answers of its reads where it has any. */
export function actionsOf(op: HistoryOperation): readonly MicroOperation[] {
  return ((op.outcome === "ok" ? op.output : undefined) ??
    op.input ??
    []) as readonly MicroOperation[];
}

/** Functions that take no argument: a value beside them is their answer. */
export const QUERIES: ReadonlySet<string> = new Set(["read", "get", "dequeue", "drain", "balance"]);
