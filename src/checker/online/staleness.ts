/**
 * Detects stale reads. A read is stale if, before it began, some client had already written or read a newer value. One
 * value is newer than another if its write began after the other's write returned. For overlapping writes, the higher
 * `tag` is newer, if the store includes tags in its responses. A read with several `siblings` is stale if the missed
 * value is newer than all of them. No replica could detect this, because it requires the responses to all clients.
 */
import type { NodeId } from "../../sim/behavior.ts";
import type { Metric } from "../../sim/monitor.ts";
import { formatValue } from "../../sim/operation.ts";
import type { Micros } from "../../sim/time.ts";
import type { EventId } from "../../sim/trace.ts";
import { callIn, returnIn, type Call, type Return } from "./history.ts";

/** A stale read and its evidence. */
export interface Stale {
  readonly client: NodeId;
  readonly key: string;
  /** The value that was read, or all of the siblings if there were several. */
  readonly values: readonly unknown[];
  readonly newer: unknown;
  /** The client that already knew the newer value, and whether that client wrote the value or read it. */
  readonly known: { readonly by: NodeId; readonly from: "write" | "read" };
  /** The ID of the stale read's return event. The `evidence` field identifies the return event with the newer value. */
  readonly event: EventId;
  readonly evidence: EventId;
}

interface Order {
  readonly counter: number;
  readonly by: string;
}

/** A value that was acknowledged or returned to a client. */
interface Observation {
  readonly client: NodeId;
  readonly f: "write" | "read";
  readonly value: unknown;
  readonly tag: Order | null;
  readonly at: Micros;
  readonly event: EventId;
}

interface Written {
  readonly value: unknown;
  readonly began: Micros;
  /** Null until the write returns successfully. */
  readonly ended: Micros | null;
}

interface KeyHistory {
  readonly observed: readonly Observation[];
  readonly written: readonly Written[];
  /** When the last of the writes that were dropped from `written` returned, or null if none has been dropped. */
  readonly forgottenUntil: Micros | null;
}

export interface Staleness {
  readonly keys: ReadonlyMap<string, KeyHistory>;
  readonly count: number;
  /** The most recent stale reads, newest last. */
  readonly latest: readonly Stale[];
  /** When an operation last succeeded. A system that answers nothing has no stale reads, but that isn't good news. */
  readonly measuredAt: Micros;
}

/** The number of recent acknowledged writes, and of observed values, to remember per key. */
const REMEMBERED = 40;

/** A metric that counts stale reads. Its state keeps the most recent ones with their evidence. */
export const staleReads: Metric<Staleness> = {
  id: "stale",
  start: () => ({ keys: new Map(), count: 0, latest: [], measuredAt: 0 }),
  observe(state, step) {
    let next = state;
    for (const event of step.events) {
      if (event.type === "call") next = recordCall(next, callIn(event)!);
      else if (event.type === "return") next = recordReturn(next, returnIn(event)!);
    }
    return next;
  },
  annotate(state, before) {
    const stale = state.count > before.count ? state.latest.at(-1) : undefined;
    if (!stale) return null;
    const { client, key, values, newer, known, event } = stale;
    const [got, missed] = [values.map(formatValue).join(" | "), formatValue(newer)];
    return {
      node: client,
      word: "stale",
      eli5: `${client} got an old answer, ${got}. The newer one is ${missed}.`,
      expert:
        known.from === "write"
          ? `${client} read ${key} = ${got}: stale, since ${missed} had been acknowledged to ${known.by} before the read began.`
          : `${client} read ${key} = ${got}: stale, since ${known.by} had read ${missed} before this read began.`,
      cause: event,
    };
  },
  read: (state) => [
    {
      id: "stale",
      label: "stale reads",
      value: state.count,
      unit: "",
      tone: state.count > 0 ? "bad" : "good",
      measuredAt: state.measuredAt,
      ...(state.latest.length > 0 ? { nodes: [state.latest.at(-1)!.client] } : {}),
    },
  ],
};

function keyOf(state: Staleness, key: string): KeyHistory {
  return state.keys.get(key) ?? { observed: [], written: [], forgottenUntil: null };
}

function withKey(state: Staleness, key: string, change: KeyHistory): Staleness {
  return { ...state, keys: new Map(state.keys).set(key, change) };
}

function recordCall(state: Staleness, call: Call): Staleness {
  if (call.f !== "write") return state;
  const history = keyOf(state, call.key);
  const written = [...history.written, { value: call.value, began: call.began, ended: null }];
  // A write that was never acknowledged can take effect at any time, so only acknowledged writes are forgotten.
  const acknowledged = written.filter(({ ended }) => ended !== null);
  if (acknowledged.length <= REMEMBERED) return withKey(state, call.key, { ...history, written });
  const oldest = acknowledged[0]!;
  return withKey(state, call.key, {
    ...history,
    written: written.filter((write) => write !== oldest),
    forgottenUntil: Math.max(history.forgottenUntil ?? 0, oldest.ended!),
  });
}

function recordReturn(state: Staleness, op: Return): Staleness {
  if (op.outcome !== "ok") return state;
  const history = keyOf(state, op.key);
  const siblings = op.about["siblings"] as readonly unknown[] | undefined;
  const values = op.f === "read" && siblings ? siblings : [op.answer];
  // A read may return several conflicting values (siblings), but the response's version tag belongs only to the first.
  const observed = values.map((value, i): Observation => ({
    client: op.client,
    f: op.f === "read" ? "read" : "write",
    value,
    tag: i === 0 ? orderOf(op.about["tag"]) : null,
    at: op.ended,
    event: op.event,
  }));
  const written =
    op.f === "write"
      ? history.written.map((write) =>
          write.value === op.value && write.began === op.began
            ? { ...write, ended: op.ended }
            : write,
        )
      : history.written;
  const next = withKey({ ...state, measuredAt: op.ended }, op.key, {
    ...history,
    observed: [...history.observed, ...observed].slice(-REMEMBERED),
    written,
  });
  if (op.f !== "read") return next;
  // A client can begin a queued read at the instant that its previous operation returns.
  const isEarlier = ({ at, client }: Observation) =>
    at < op.began || (at === op.began && client === op.client);
  const newer = history.observed.findLast(
    (candidate) =>
      isEarlier(candidate) && observed.every((one) => isNewer(candidate, one, history)),
  );
  if (newer === undefined) return next;
  const stale: Stale = {
    client: op.client,
    key: op.key,
    values,
    newer: newer.value,
    known: { by: newer.client, from: newer.f },
    event: op.event,
    evidence: newer.event,
  };
  // A stale read isn't remembered, because a series of them would push out the newer value that exposes them.
  const latest = [...state.latest, stale].slice(-8);
  return { ...state, measuredAt: op.ended, count: state.count + 1, latest };
}

/** Returns true if `a`'s value was written after `b`'s. */
function isNewer(a: Observation, b: Observation, history: KeyHistory): boolean {
  if (a.value === b.value || a.value === null) return false;
  if (b.value === null) return true;
  // A value can be written more than once, and `a` can only come from a write that had already begun.
  const writeA = history.written.findLast(({ value, began }) => value === a.value && began <= a.at);
  const writeB = history.written.findLast((write) => write.value === b.value);
  const { forgottenUntil } = history;
  if (writeA && !writeB && forgottenUntil !== null && forgottenUntil < writeA.began) return true;
  if (writeA && writeB) {
    if (writeB.ended !== null && writeB.ended < writeA.began) return true;
    if (writeA.ended !== null && writeA.ended < writeB.began) return false;
  }
  if (a.tag === null || b.tag === null) return false;
  return a.tag.counter > b.tag.counter || (a.tag.counter === b.tag.counter && a.tag.by > b.tag.by);
}

function orderOf(tag: unknown): Order | null {
  return typeof tag === "object" && tag !== null && "counter" in tag && "by" in tag
    ? (tag as Order)
    : null;
}
