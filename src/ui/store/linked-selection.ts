/**
 * Pure functions that link the views, so that hovering over or selecting an item in one view highlights the matching
 * item in the others.
 */
import type { TraceRow } from "../../worker/messages/frame.ts";
import type { Run } from "./run.ts";
import type { Target } from "./target.ts";

/**
 * Returns whether a trace event matches the hovered or selected item (`target`). It matches if it is the target event
 * or involves the target node, link, or message.
 */
export function isAbout(row: TraceRow, target: Target | null): boolean {
  switch (target?.type) {
    case "event":
      return row.id === target.id;
    case "message":
      return row.message === target.id;
    case "node":
      return row.node === target.id;
    case "link":
      return (
        row.peer !== null &&
        (row.node === target.from || row.node === target.to) &&
        (row.peer === target.from || row.peer === target.to)
      );
    case undefined:
      return false;
  }
}

/**
 * Converts a hovered or selected event to something that the canvas can highlight. That is the event's message if it is
 * still in flight, or else the event's node. Other targets are returned unchanged.
 */
export function toCanvasTarget(run: Run, target: Target | null): Target | null {
  if (target?.type !== "event") return target;
  const row = run.rows.find(target.id);
  if (!row) return null;
  if (row.message > 0 && run.packets.has(row.message)) return { type: "message", id: row.message };
  return row.node === null ? null : { type: "node", id: row.node };
}

/** Returns the node ID for a node target, or the ID of the event's node for an event target. Otherwise returns null. */
export function nodeOf(run: Run, target: Target | null): string | null {
  if (target?.type === "node") return target.id;
  return target?.type === "event" ? (run.rows.find(target.id)?.node ?? null) : null;
}
