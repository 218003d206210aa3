import type { TraceRow } from "../../../worker/messages/frame.ts";

/** More arrows than this make no picture that anybody reads. */
export const MAX_ARROWS = 120;

export interface TimeRange {
  /** Simulated µs, both included. */
  readonly from: number;
  readonly to: number;
}

/** The rows of a stretch that a sequence diagram shows: what arrived, what was lost, and the turns of the story. */
export function rowsOf(rows: readonly TraceRow[], { from, to }: TimeRange): readonly TraceRow[] {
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

/** A stretch of the run as the text of a Mermaid sequence diagram. */
export function sequenceText(
  nodes: readonly string[],
  rows: readonly TraceRow[],
  stretch: TimeRange,
): string {
  const drawn = rowsOf(rows, stretch).slice(0, MAX_ARROWS);
  const present = new Set(drawn.flatMap((row) => [row.node, row.peer]));
  const lines = ["sequenceDiagram"];
  for (const node of nodes) if (present.has(node)) lines.push(`  participant ${node}`);
  for (const row of drawn) lines.push(`  ${line(row)}`);
  return `${lines.join("\n")}\n`;
}

function line(row: TraceRow): string {
  const label = clean(row.label);
  // A delivery happens at the receiver, a loss is told of the sender.
  if (row.type === "deliver") return `${row.peer}->>${row.node}: ${label}`;
  if (row.type === "drop") return `${row.node}-x${row.peer}: ${label}`;
  return `Note over ${row.node}: ${label}`;
}

/** Mermaid ends a line at `;`. `#` begins an entity, `%%` a directive, `$$` a formula, `<` a tag: values must begin none of them. */
function clean(text: string): string {
  const plain = text
    .replaceAll(";", ",")
    .replaceAll("#", "")
    .replaceAll(/[\s\p{Cc}]+/gu, " ");
  return plain.replaceAll(/[%$<]/g, (sign) => `#${sign.charCodeAt(0)};`).trim() || " ";
}
