/** Restores the order of events in a file whose lines were merged or shuffled. */
import { NEMESIS, type HistoryEvent } from "./events.ts";

type Events = readonly HistoryEvent[];

/**
 * Puts a file's events in chronological order. Sorts by `:index` if every line has a unique one. Otherwise keeps the
 * order of the lines, unless that order is impossible and sorting by timestamp fixes it.
 */
export function inHistoryOrder(written: Events): {
  readonly events: Events;
  readonly remark: string;
} {
  if (written.every(({ index }) => index !== undefined)) {
    const events = written.toSorted((a, b) => a.index! - b.index!);
    if (events.every(({ index }, i) => index !== events[i + 1]?.index))
      return { events, remark: "" };
  }
  if (written.some(({ time }) => time === null) || isPlausible(written))
    return { events: written, remark: "" };
  const events = byTime(written);
  return isPlausible(events)
    ? {
        events,
        remark:
          "The lines are out of order, so they were sorted by :time. This assumes one clock for all processes.",
      }
    : { events: written, remark: "" };
}

/**
 * Returns true if the events could have happened in the order listed. Each process's calls and returns must alternate.
 * Also, if A's return is listed before B's call, B's return timestamp must not precede A's call timestamp. Smaller
 * discrepancies are normal, because Jepsen's workers read the clock before they log.
 */
function isPlausible(events: Events): boolean {
  const open = new Map<string, { called: number; earliestReturn: number }>();
  let latestCompletedCall = -Infinity;
  for (const { process, type, time } of events) {
    if (process === NEMESIS) continue;
    const call = open.get(process);
    if (type === "invoke") {
      if (call) return false;
      open.set(process, { called: time!, earliestReturn: Math.max(time!, latestCompletedCall) });
    } else {
      if (!call || time! < call.earliestReturn) return false;
      latestCompletedCall = Math.max(latestCompletedCall, call.called);
      open.delete(process);
    }
  }
  return true;
}

/**
 * Sorts events by time, preserving each process's own order. On a tie, calls come first, so an operation that starts
 * just as another ends counts as concurrent with it.
 */
function byTime(events: Events): Events {
  const last = new Map<string, { time: number | null; tiebreak: number }>();
  return events
    .toSorted((a, b) => a.time! - b.time!)
    .map((event) => {
      const { process, type, time } = event;
      const before = last.get(process);
      const tiebreak = before?.time === time ? before.tiebreak + 1 : Number(type !== "invoke");
      last.set(process, { time, tiebreak });
      return { event, tiebreak };
    })
    .sort((a, b) => a.event.time! - b.event.time! || a.tiebreak - b.tiebreak)
    .map(({ event }) => event);
}
