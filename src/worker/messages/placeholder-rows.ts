/**
 * Most of a trace is routine events, such as sends and deliveries. While no open panel lists them, the page only counts
 * them, so a busy lesson sends three numbers for each instead of a row with sentences.
 */
import type { TraceEvent } from "../../sim/trace.ts";
import type { TraceRow } from "./frame.ts";

const ROUTINE = ["send", "deliver", "timer", "persist", "stateName", "call"] as const;
const CODES: ReadonlyMap<string, number> = new Map(ROUTINE.map((type, code) => [type, code]));

export function isRoutine({ type }: TraceEvent): boolean {
  return CODES.has(type);
}

/** Appends a routine event's ID, time, and type to a list. */
export function packPlaceholder({ id, time, type }: TraceEvent, packed: number[]): void {
  packed.push(id, time, CODES.get(type)!);
}

/** Returns the rows together with an empty row for each packed event, sorted by ID. */
export function withPlaceholders(
  rows: readonly TraceRow[],
  packed: readonly number[] = [],
): readonly TraceRow[] {
  if (packed.length === 0) return rows;
  const all = rows.slice();
  for (let i = 0; i < packed.length; i += 3)
    all.push({
      id: packed[i]!,
      time: packed[i + 1]!,
      type: ROUTINE[packed[i + 2]!]!,
      node: null,
      peer: null,
      message: 0,
      cause: 0,
      label: "",
      eli5: "",
      expert: "",
      weight: "detail",
    });
  return all.sort((a, b) => a.id - b.id);
}
