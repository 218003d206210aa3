/** The order in which events happened, where a file's lines were merged or shuffled. */
import { NEMESIS, type HistoryEvent } from "./events.ts";

type Events = readonly HistoryEvent[];

/** By `:index` if each line has its own. Otherwise by lines, unless their times rule that out. */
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
 * Whether each process's calls and returns alternate, and no operation comes after one that it precedes in time.
 * Jepsen's workers read the clock before they log, so smaller differences are normal.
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

/** At equal times calls come first, so that operations which touch are concurrent. Each process keeps its own order. */
function byTime(events: Events): Events {
  const last = new Map<string, { time: number | null; turn: number }>();
  return events
    .toSorted((a, b) => a.time! - b.time!)
    .map((event) => {
      const { process, type, time } = event;
      const before = last.get(process);
      const turn = before?.time === time ? before.turn + 1 : Number(type !== "invoke");
      last.set(process, { time, turn });
      return { event, turn };
    })
    .sort((a, b) => a.event.time! - b.event.time! || a.turn - b.turn)
    .map(({ event }) => event);
}
