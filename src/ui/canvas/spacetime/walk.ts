/** Implements keyboard navigation between events, and gives each event an accessible name. */
import type { TraceRow } from "../../../worker/messages/frame.ts";
import { findFirstIndex, type TraceIndex } from "./trace-index.ts";

export type Step = "back" | "on" | "up" | "down" | "first" | "last";

/**
 * Returns the event to focus when the user presses a navigation key on event `from`, or null if there is none in that
 * direction.
 */
export function walk(traceIndex: TraceIndex, from: number, step: Step): TraceRow | null {
  const { rows, tracks, order } = traceIndex;
  const here = rows[order.indexOf(from)];
  if (!here) return lastBefore(traceIndex, Infinity);
  // If the current event doesn't belong to a node, use the timeline of the event that caused it.
  const track = traceIndex.trackOf(here.node ?? rows[order.indexOf(here.cause)]?.node ?? null);
  const at = track < 0 ? 0 : track;
  const events = tracks[at]?.events ?? [];
  const rowIndex = order.indexOf(from);
  switch (step) {
    case "on":
      return rowAt(
        traceIndex,
        events,
        findFirstIndex(events.length, (k) => events[k]! > rowIndex),
      );
    case "back":
      return rowAt(
        traceIndex,
        events,
        findFirstIndex(events.length, (k) => events[k]! >= rowIndex) - 1,
      );
    case "first":
      return rowAt(traceIndex, events, 0);
    case "last":
      return rowAt(traceIndex, events, events.length - 1);
    case "up":
    case "down": {
      const by = step === "up" ? -1 : 1;
      for (let other = at + by; other >= 0 && other < tracks.length; other += by) {
        const nearest = nearestTo(traceIndex, tracks[other]!.events, here.time);
        if (nearest) return nearest;
      }
      return null;
    }
  }
}

/** Returns the latest event with an ID of at most `id`, ignoring events that aren't on a node's timeline. */
export function lastBefore(traceIndex: TraceIndex, id: number): TraceRow | null {
  const { rows } = traceIndex;
  for (
    let rowIndex = findFirstIndex(rows.length, (k) => rows[k]!.id > id) - 1;
    rowIndex >= 0;
    rowIndex--
  )
    if (rows[rowIndex]!.node !== null && rows[rowIndex]!.type !== "drop") return rows[rowIndex]!;
  return null;
}

function rowAt(traceIndex: TraceIndex, events: readonly number[], at: number): TraceRow | null {
  const rowIndex = events[at];
  return rowIndex === undefined ? null : (traceIndex.rows[rowIndex] ?? null);
}

function nearestTo(
  traceIndex: TraceIndex,
  events: readonly number[],
  time: number,
): TraceRow | null {
  const timeOf = (k: number): number => traceIndex.rows[events[k]!]!.time;
  const after = findFirstIndex(events.length, (k) => timeOf(k) >= time);
  const before = after - 1;
  const later = after < events.length ? timeOf(after) - time : Infinity;
  const earlier = before >= 0 ? time - timeOf(before) : Infinity;
  return rowAt(traceIndex, events, later <= earlier ? after : before);
}

/** Returns an event's accessible name, such as `n2, sends RequestVote 4 to n3, at 3.410 s`. */
export function nameOf(row: TraceRow): string {
  const time = `at ${(row.time / 1_000_000).toFixed(3)} s`;
  return [row.node === null ? row.label : describeEvent(row, row.node), time].join(", ");
}

function describeEvent({ type, label, peer }: TraceRow, node: string): string {
  if (peer === null) {
    if (type === "deliver") return `${node}, gets ${label}`;
    return type === "send" ? `${node}, sends ${label}` : `${node}, ${label}`;
  }
  if (type === "deliver") return `${node}, gets ${label} from ${peer}`;
  return type === "send" ? `${node}, sends ${label} to ${peer}` : `${node}, ${label} to ${peer}`;
}
