/**
 * Stale reads: a read returned a value although a newer one had been acknowledged to somebody, by a write or by a
 * read, before it began. Which of two values is newer is read off the history: the one whose write began after the
 * other's had returned; for writes that overlap, the higher tag, where the store puts `tag` into its answers. An answer of
 * several `siblings` is stale when what is missing is newer than all of them. No replica can know this, since it takes all
 * clients' answers together.
 */
import type { NodeId } from "../../sim/behavior.ts";
import type { Metric } from "../../sim/monitor.ts";
import { formatValue } from "../../sim/operation.ts";
import type { Micros } from "../../sim/time.ts";
import type { EventId } from "../../sim/trace.ts";
import { callIn, returnIn, type Call, type Return } from "./history.ts";

/** One stale read, with what proves it. */
export interface Stale {
  readonly client: NodeId;
  readonly key: string;
  /** What was read: all siblings where there are some. */
  readonly values: readonly unknown[];
  readonly newer: unknown;
  /** How somebody knew of what is newer: its write had been acknowledged, or a read had returned it. */
  readonly known: { readonly by: NodeId; readonly from: "write" | "read" };
  /** The stale read's return, and the acknowledgement of what is newer. */
  readonly event: EventId;
  readonly evidence: EventId;
}

interface Order {
  readonly counter: number;
  readonly by: string;
}

/** A value that a client was told. */
interface Told {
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
  /** Null until it has returned with success. */
  readonly ended: Micros | null;
}

interface KeyHistory {
  readonly told: readonly Told[];
  readonly written: readonly Written[];
}

export interface Staleness {
  readonly keys: ReadonlyMap<string, KeyHistory>;
  readonly count: number;
  /** The latest stale reads, newest last. */
  readonly latest: readonly Stale[];
}

/** How many acknowledgements and writes of a key are remembered; a read is rarely staler than that. */
const REMEMBERED = 40;

/** Counts stale reads; its memory keeps the last ones with their evidence. */
export const staleReads: Metric<Staleness> = {
  id: "stale",
  start: () => ({ keys: new Map(), count: 0, latest: [] }),
  observe(state, step) {
    let next = state;
    for (const event of step.events) {
      if (event.type === "call") next = noteCall(next, callIn(event)!);
      else if (event.type === "return") next = noteReturn(next, returnIn(event)!);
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
      eli5: `${client} got an old answer: ${key} = ${got}, although ${known.by} had been told ${missed} already.`,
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
      ...(state.latest.length > 0 ? { nodes: [state.latest.at(-1)!.client] } : {}),
    },
  ],
};

function keyOf(state: Staleness, key: string): KeyHistory {
  return state.keys.get(key) ?? { told: [], written: [] };
}

function withKey(state: Staleness, key: string, change: KeyHistory): Staleness {
  return { ...state, keys: new Map(state.keys).set(key, change) };
}

function noteCall(state: Staleness, call: Call): Staleness {
  if (call.f !== "write") return state;
  const history = keyOf(state, call.key);
  const written = [...history.written, { value: call.value, began: call.began, ended: null }];
  return withKey(state, call.key, { ...history, written: written.slice(-REMEMBERED) });
}

function noteReturn(state: Staleness, op: Return): Staleness {
  if (op.outcome !== "ok") return state;
  const history = keyOf(state, op.key);
  const siblings = op.about["siblings"] as readonly unknown[] | undefined;
  const values = op.f === "read" && siblings ? siblings : [op.answer];
  // The tag is that of the first sibling, which is the value.
  const told = values.map((value, i): Told => ({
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
  const next = withKey(state, op.key, {
    told: [...history.told, ...told].slice(-REMEMBERED),
    written,
  });
  if (op.f !== "read") return next;
  const newer = history.told.findLast(
    (candidate) => candidate.at < op.began && told.every((one) => isNewer(candidate, one, history)),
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
  return { ...next, count: next.count + 1, latest: [...next.latest, stale].slice(-8) };
}

/** Whether `a`'s value was written after `b`'s. */
function isNewer(a: Told, b: Told, history: KeyHistory): boolean {
  if (a.value === b.value || a.value === null) return false;
  if (b.value === null) return true;
  const writeA = history.written.findLast((write) => write.value === a.value);
  const writeB = history.written.findLast((write) => write.value === b.value);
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
