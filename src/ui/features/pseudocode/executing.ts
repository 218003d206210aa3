import type { PseudocodeLine } from "../../../lessons/catalog/lesson-scenes.ts";
import type { TraceRow } from "../../../worker/messages/frame.ts";
import { firstFrom } from "../../store/rows.ts";

/** How many trace events to search backward, which bounds the cost when no tagged event has occurred lately. */
const SEARCH_LIMIT = 2_000;

function tagOf({ type, messageType, name }: TraceRow): string {
  if (type === "send") return `send ${messageType}`;
  if (type === "deliver") return `receive ${messageType}`;
  return type === "log" ? `log ${name}` : "";
}

/**
 * Finds the latest tagged event at or before the one whose ID is `event`. Returns its node and the indexes of the lines
 * that this node executed at that instant, or null if there is no such event.
 */
export function findExecuting(
  lines: readonly PseudocodeLine[],
  rows: readonly TraceRow[],
  event: number,
): { readonly lines: readonly number[]; readonly node: string } | null {
  const end = firstFrom(rows, event + 1);
  const recent = rows.slice(Math.max(0, end - SEARCH_LIMIT), end);
  const tagged = new Set(lines.flatMap(({ tags }) => tags));
  const last = recent.findLast((row) => tagged.has(tagOf(row)));
  if (!last?.node) return null;
  const occurred = new Set(
    recent.filter(({ time, node }) => time === last.time && node === last.node).map(tagOf),
  );
  return {
    node: last.node,
    lines: lines.flatMap(({ tags }, i) => (tags.some((tag) => occurred.has(tag)) ? [i] : [])),
  };
}
