import type { TraceRow } from "../../../worker/messages/frame.ts";
import { asWritten } from "../../components/names-context.ts";

/** A diagram with more arrows than this is unreadable. */
export const MAX_ARROWS = 120;

export interface TimeRange {
  /** The start and end of the time range, in simulated µs. Both are inclusive. */
  readonly from: number;
  readonly to: number;
}

/**
 * Returns the trace events in a time range that belong in a sequence diagram: deliveries, drops, node status changes,
 * and key events.
 */
export function rowsInRange(
  rows: readonly TraceRow[],
  { from, to }: TimeRange,
): readonly TraceRow[] {
  return rows.filter((row) => row.time >= from && row.time <= to && isDrawn(row));
}

function isDrawn(row: TraceRow): boolean {
  if (row.type === "deliver" || row.type === "drop") return row.peer !== null && row.node !== null;
  if (row.node === null) return false;
  return (
    row.type === "crash" ||
    row.type === "restart" ||
    row.type === "pause" ||
    row.type === "resume" ||
    row.weight === "turn"
  );
}

/** Returns the Mermaid source of a sequence diagram for a time range of the run. */
export function sequenceText(
  nodes: readonly string[],
  rows: readonly TraceRow[],
  range: TimeRange,
  rename = asWritten,
): string {
  const drawn = rowsInRange(rows, range).slice(0, MAX_ARROWS);
  const present = new Set(drawn.flatMap((row) => [row.node, row.peer]));
  const lines = ["sequenceDiagram"];
  for (const node of nodes.filter((id) => present.has(id))) {
    const name = rename(node);
    lines.push(`  participant ${node}${name === node ? "" : ` as ${escapeLabel(name)}`}`);
  }
  for (const row of drawn) lines.push(`  ${line({ ...row, label: rename(row.label) })}`);
  return `${lines.join("\n")}\n`;
}

function line(row: TraceRow): string {
  const label = escapeLabel(row.label);
  // `row.node` is the receiver for a delivered message, but the sender for a dropped one.
  if (row.type === "deliver") return `${row.peer}->>${row.node}: ${label}`;
  if (row.type === "drop") return `${row.node}-x${row.peer}: ${label}`;
  return `Note over ${row.node}: ${label}`;
}

/**
 * Escapes the characters that are special in a Mermaid label: `;` (end of line), `#` (entity), `%%` (directive), `$$`
 * (formula), and `<` (tag).
 */
function escapeLabel(text: string): string {
  const plain = text
    .replaceAll(";", ",")
    .replaceAll("#", "")
    .replaceAll(/[\s\p{Cc}]+/gu, " ");
  return plain.replaceAll(/[%$<]/g, (sign) => `#${sign.charCodeAt(0)};`).trim() || " ";
}
