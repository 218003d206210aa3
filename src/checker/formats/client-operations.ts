import type { Operation as Request, Outcome } from "../../sim/behavior.ts";
import type { Micros } from "../../sim/time.ts";
import type { EventId } from "../../sim/trace.ts";
import { HistoryError } from "../history-error.ts";
import { QUERIES, type History, type HistoryOperation } from "../operation.ts";
import { equal } from "../value.ts";

/** A client operation as a run's `history()` tells it; `returned` and `outcome` are null while it is open. Times in simulated µs. */
export interface ClientOperation {
  /** Null: nobody asked. It tells what the object was before the run, as the operation that would have made it so. */
  readonly client: string | null;
  readonly operation: Request;
  readonly called: Micros;
  readonly returned: Micros | null;
  readonly outcome: Outcome | null;
  readonly value?: unknown;
  /** Where it begins in a file, from 1. */
  readonly line?: number;
  /** The numbers of its trace events, where it is known: they tell which of two things of one moment came first. */
  readonly events?: readonly [called: EventId, returned: EventId | null];
}

/** A call or a return: its moment, and its turn among those of the same moment. */
interface Moment {
  readonly time: Micros;
  readonly turn: number;
  readonly id: number;
  readonly returns: boolean;
}

/**
 * A run's operations, in the order of their calls, as judges take them. Where only times are known, operations that touch count
 * as concurrent; those of one client still come one after another. What never returned may have its effect at any time, or never.
 */
export function historyOf(all: readonly ClientOperation[]): History {
  const client = onObjects(all.filter(isAsked));
  const processOf = processNamer();
  const moments = momentsOf(client).sort(
    (a, b) => a.time - b.time || a.turn - b.turn || a.id - b.id,
  );
  const called = new Map<number, number>();
  const returned = new Map<number, number>();
  moments.forEach(({ id, returns }, place) => {
    if (returns) returned.set(id, place);
    else called.set(id, place);
  });
  const operations = client.map((op, id): HistoryOperation => ({
    id,
    process: processOf(op.client, op.called, op.returned),
    ...whatOf(op),
    called: called.get(id)!,
    returned: returned.get(id) ?? null,
    time: { called: op.called, returned: op.returned },
  }));
  const initially = all
    .filter((op) => !isAsked(op))
    .map((op, id): HistoryOperation => ({
      id,
      process: "",
      ...whatOf(op),
      called: -1,
      returned: -1,
    }));
  return { operations, ...(initially.length === 0 ? {} : { initially }) };
}

type Asked = ClientOperation & { readonly client: string };

function isAsked(op: ClientOperation): op is Asked {
  return op.client !== null;
}

function whatOf(op: ClientOperation) {
  return {
    f: op.operation.f,
    key: op.operation.key ?? null,
    input: op.operation.value ?? null,
    output: answerOf(op),
    outcome: op.outcome ?? "unknown",
    ...(op.line === undefined ? {} : { line: op.line }),
  };
}

/** Names who asked, in the order of calls, as a process that has one operation open at a time: a client that has several open counts as several. */
export function processNamer(): (
  client: string,
  called: number,
  returned: number | null,
) => string {
  const busyUntil = new Map<string, Micros[]>();
  return (name, called, returned) => {
    const busy = busyUntil.get(name) ?? [];
    busyUntil.set(name, busy);
    const free = busy.findIndex((until) => until <= called);
    const place = free < 0 ? busy.length : free;
    busy[place] = returned ?? called;
    return place === 0 ? name : `${name}/${place + 1}`;
  };
}

/** Where operations name the object that they are about, one that names none concerns the service itself: it adds a server. */
function onObjects(all: readonly Asked[]): readonly Asked[] {
  const named = all.filter(({ operation }) => operation.key !== undefined);
  return named.length === 0 ? all : named;
}

function momentsOf(client: readonly Asked[]): Moment[] {
  const moments: Moment[] = [];
  const lastOf = new Map<string, { readonly time: Micros; readonly turn: number }>();
  client.forEach((op, id) => {
    if (op.events) {
      const [call, end] = op.events;
      moments.push({ time: op.called, turn: call, id, returns: false });
      if (op.returned !== null)
        moments.push({ time: op.returned, turn: end ?? call + 1, id, returns: true });
      return;
    }
    const before = lastOf.get(op.client);
    const turn = before?.time === op.called ? before.turn + 1 : 0;
    moments.push({ time: op.called, turn, id, returns: false });
    if (op.returned === null) return;
    const end = op.returned === op.called ? turn + 1 : 1;
    moments.push({ time: op.returned, turn: end, id, returns: true });
    lastOf.set(op.client, { time: op.returned, turn: end });
  });
  return moments;
}

/** What asks without a value answers with one, if only nil; what says one may get none back. */
function answerOf({ operation, outcome, value }: ClientOperation): unknown {
  if (outcome === "fail") return operation.f === "cas" ? value : undefined;
  if (outcome !== "ok") return undefined;
  if (operation.value === undefined || QUERIES.has(operation.f)) return value ?? null;
  return value === null || equal(value, operation.value) ? undefined : value;
}

/** Client operations out of a file's JSON. @param lines the line on which each begins. @throws HistoryError */
export function readClientOperations(items: readonly unknown[], lines: readonly number[]): History {
  const operations = items.map((item, i): ClientOperation => {
    const line = lines[i] ?? 0;
    return { ...clientOperation(item, line), line };
  });
  return historyOf(operations.toSorted((a, b) => a.called - b.called));
}

function clientOperation(item: unknown, line: number): ClientOperation {
  const wrong = (sentence: string) => new HistoryError(line, sentence);
  if (typeof item !== "object" || item === null) throw wrong("an operation is an object");
  const {
    client,
    operation,
    called,
    returned = null,
    outcome = null,
    value,
    events,
  } = item as Partial<Record<keyof ClientOperation, unknown>>;
  if (typeof client !== "string" && client !== null)
    throw wrong("an operation has a client, like “c1”, or null for what was there before");
  if (
    typeof operation !== "object" ||
    operation === null ||
    !("f" in operation) ||
    typeof operation.f !== "string" ||
    ("key" in operation && typeof operation.key !== "string")
  )
    throw wrong('an operation says what was asked, like {"f": "read", "key": "x"}');
  if (!isTime(called)) throw wrong("“called” is a time in µs");
  if (returned !== null && (!isTime(returned) || returned < called))
    throw wrong("“returned” is a time in µs, not before “called”, or null");
  if (outcome !== null && outcome !== "ok" && outcome !== "fail" && outcome !== "unknown")
    throw wrong("“outcome” is ok, fail, unknown or null");
  if ((outcome === "ok" || outcome === "fail") && returned === null)
    throw wrong(`an operation that is ${outcome} has returned at some time`);
  return {
    client,
    operation: operation as Request,
    called,
    returned,
    outcome,
    ...(value === undefined ? {} : { value }),
    ...(isPlace(events) ? { events } : {}),
  };
}

function isPlace(events: unknown): events is NonNullable<ClientOperation["events"]> {
  if (!Array.isArray(events) || events.length !== 2) return false;
  const [call, end] = events as readonly unknown[];
  return Number.isSafeInteger(call) && (end === null || Number.isSafeInteger(end));
}

function isTime(value: unknown): value is Micros {
  return typeof value === "number" && Number.isFinite(value) && value >= 0;
}
