import { nameOf } from "./jepsen-maps.ts";
import type { HistoryEvent } from "./events.ts";

/**
 * Splits each event's value into a key and a value if the history comes from one of Jepsen's `independent` tests, which
 * log `[key value]` pairs. Returns other histories unchanged. Such a test is recognized when every call's value is a
 * pair and there is a read of `[key nil]` or a cas of `[key [expected new]]`.
 */
export function withIndependentKeys(events: readonly HistoryEvent[]): readonly HistoryEvent[] {
  const calls = events.filter(({ type, process }) => type === "invoke" && process !== "nemesis");
  const paired =
    calls.every(({ f, key, value }) => f !== "txn" && key === null && isPair(value)) &&
    calls.some(
      ({ f, value }) =>
        isPair(value) && (f === "cas" ? isPair(value[1]) && !isPair(value[0]) : value[1] === null),
    );
  if (!paired) return events;
  const keys = new Map<string, string>();
  return events.map((event) => {
    const { process, type, value } = event;
    if (process === "nemesis") return event;
    if (!isPair(value) || (type !== "invoke" && keys.get(process) !== nameOf(value[0])))
      return { ...event, key: keys.get(process) ?? null, value: undefined };
    keys.set(process, nameOf(value[0]));
    return { ...event, key: nameOf(value[0]), value: value[1] };
  });
}

/**
 * Returns true if the writes may contain unrecognized keys: no write has a key, but every written value is a pair that
 * could be `[key value]`.
 */
export function mayHaveKeys(events: readonly HistoryEvent[]): boolean {
  const writes = events.filter(({ type, f }) => type === "invoke" && f === "write");
  return writes.length > 0 && writes.every(({ key, value }) => key === null && isPair(value));
}

function isPair(value: unknown): value is readonly [unknown, unknown] {
  return Array.isArray(value) && value.length === 2;
}
