/** Pure functions that map a target that is hovered or selected in one view to its counterpart in the other views. */
import type { TraceRow } from "../../worker/messages/frame.ts";
import type { Run } from "./run.ts";
import type { Target } from "./target.ts";

/** Returns whether a trace row is the target or involves it. */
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
 * Maps an event to its target on the canvas: its message if that is still in flight, or else the node where it
 * happened. Other targets are returned unchanged.
 */
export function toCanvasTarget(run: Run, target: Target | null): Target | null {
  if (target?.type !== "event") return target;
  const row = run.rows.find(target.id);
  if (!row) return null;
  if (row.message > 0 && run.packets.has(row.message)) return { type: "message", id: row.message };
  return row.node === null ? null : { type: "node", id: row.node };
}

/** Returns the ID of the target node, or of the node where the target event happened. Otherwise returns null. */
export function nodeOf(run: Run, target: Target | null): string | null {
  if (target?.type === "node") return target.id;
  return target?.type === "event" ? (run.rows.find(target.id)?.node ?? null) : null;
}
