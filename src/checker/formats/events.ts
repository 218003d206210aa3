import { HistoryError } from "../history-error.ts";
import { QUERIES, type History, type HistoryOperation } from "../operation.ts";
import type { ParseOptions } from "../parse-options.ts";
import { equal } from "../value.ts";
import { faultsOf, type NemesisLine } from "./nemesis.ts";

/** One line of a history as Jepsen writes it down: an operation begins or ends. */
export interface HistoryEvent {
  readonly process: string;
  readonly type: "invoke" | "ok" | "fail" | "info";
  readonly f: string;
  readonly key: string | null;
  /** Undefined when the line has none. */
  readonly value: unknown;
  /** The line says why it failed. */
  readonly excused: boolean;
  /** In µs since the test began, where it is known. */
  readonly time: number | null;
  readonly line: number;
  /** Its number in the history, where the line has one. */
  readonly index?: number;
}

/** Jepsen's own hand in the test, which is no client. */
export const NEMESIS = "nemesis";
/** The process of lines that name none. */
export const UNNAMED = "the client";

type Growing = { -readonly [K in keyof HistoryOperation]: HistoryOperation[K] };

/**
 * Operations out of their beginnings and ends.
 *
 * @throws HistoryError for an end without a beginning, a process with two operations open, an end of something else.
 */
export function operationsOf(
  events: readonly HistoryEvent[],
  { failedCas }: ParseOptions,
): History {
  const nemesis: NemesisLine[] = [];
  const operations: Growing[] = [];
  const open = new Map<string, Growing>();
  let place = 0;
  for (const event of events) {
    const { process, type, f, value, time, line } = event;
    if (process === NEMESIS) {
      nemesis.push({ f, place: place - 0.5, time });
      continue;
    }
    const mine = open.get(process);
    if (process === UNNAMED && (type === "invoke") === (mine !== undefined))
      throw new HistoryError(
        line,
        "the map has no :process, so calls and their ends cannot be matched",
      );
    if (type === "invoke") {
      if (mine)
        throw new HistoryError(
          line,
          `process ${process} calls ${f}, but its ${mine.f} of line ${mine.line} is still open`,
        );
      const op: Growing = {
        id: operations.length,
        process,
        f,
        key: event.key,
        input: value ?? null,
        output: undefined,
        outcome: "unknown",
        called: place++,
        returned: null,
        line,
        ...(time === null ? {} : { time: { called: time, returned: null } }),
      };
      operations.push(op);
      open.set(process, op);
      continue;
    }
    if (!mine)
      throw new HistoryError(
        line,
        `process ${process} returns from ${f} without having called it; give the history from its start, in order or with :index or :time on every line`,
      );
    if (mine.f !== f || (event.key !== null && mine.key !== event.key))
      throw new HistoryError(
        line,
        `process ${process} returns from ${told(f, event.key)}, but what it called in line ${mine.line} is ${told(mine.f, mine.key)}`,
      );
    open.delete(process);
    mine.returned = place++;
    if (line !== mine.line) mine.endLine = line;
    if (mine.time && time !== null) mine.time = { ...mine.time, returned: time };
    if (type === "info") continue;
    mine.outcome = type;
    if (type === "ok") mine.output = answerOf(mine, value);
    else if (
      failedCas === "mismatch" &&
      f === "cas" &&
      !event.excused &&
      (value === undefined || equal(value, mine.input))
    )
      mine.output = false;
  }
  for (const op of operations) if (QUERIES.has(op.f)) op.input = null;
  return {
    operations: tellsApart(events)
      ? operations
      : operations.map((op) => (op.time ? withoutTime(op) : op)),
    ...(nemesis.length === 0 ? {} : { faults: faultsOf(nemesis) }),
  };
}

/** Whether times say more than the order of lines: they span a microsecond for each event at least. */
function tellsApart(events: readonly HistoryEvent[]): boolean {
  let [first, last] = [Infinity, -Infinity];
  for (const { time } of events) {
    if (time === null) continue;
    first = Math.min(first, time);
    last = Math.max(last, time);
  }
  return last - first >= events.length;
}

function withoutTime({ time: _time, ...op }: HistoryOperation): HistoryOperation {
  return op;
}

function told(f: string, key: string | null): string {
  return key === null ? f : `${f} of ${key}`;
}

/** Jepsen repeats the argument where there is no answer. Knossos copies the answer of a read to its call. */
function answerOf(op: HistoryOperation, value: unknown): unknown {
  if (op.f === "txn") return value;
  if (QUERIES.has(op.f)) return value === undefined ? op.input : value;
  return op.input !== null && equal(value, op.input) ? undefined : value;
}
