import { nameOf } from "./jepsen-maps.ts";
import type { HistoryEvent } from "./events.ts";

/**
 * Unpacks the `[key value]` pairs that Jepsen's `independent` tests use as values. The format is detected when every
 * call's value is a pair and there is a read of `[key nil]` or a cas of `[key [expected new]]`. Otherwise, returns the
 * events unchanged.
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

/** Returns true if every write's value is a pair that was not unpacked as `[key value]`. */
export function mayHaveKeys(events: readonly HistoryEvent[]): boolean {
  const writes = events.filter(({ type, f }) => type === "invoke" && f === "write");
  return writes.length > 0 && writes.every(({ key, value }) => key === null && isPair(value));
}

function isPair(value: unknown): value is readonly [unknown, unknown] {
  return Array.isArray(value) && value.length === 2;
}
