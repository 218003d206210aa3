/** Chooses the trace events that a design's event log and captions show. The rest are too many to send to the page. */
import type { TraceEvent } from "#sdk";
import type { LOGS } from "./text.ts";

/** The log events that can happen with every request. */
const ROUTINE: ReadonlySet<string> = new Set<keyof typeof LOGS>([
  "charged-again",
  "confirmed",
  "message-started",
  "message-applied",
  "message-finished",
  "message-skipped",
  "message-acknowledged",
  "message-expired",
  "dead-lettered",
]);

/** Returns whether an event changes the system, as a fault, an election, or an edit does. */
export function isMilestone(event: TraceEvent): boolean {
  if (event.message !== 0) return false;
  if (event.type === "log") return !ROUTINE.has(event.data.name);
  const { type } = event;
  return type !== "timer" && type !== "call" && type !== "return" && type !== "persist";
}
