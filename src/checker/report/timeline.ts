import type { Excerpt } from "../excerpt.ts";
import type { HistoryOperation } from "../operation.ts";
import { describeWithOutcome } from "../describe.ts";
import type { Verdict } from "../verdict.ts";
import { markup, type Html } from "./html.ts";

/**
 * Renders operations as bars, one per row, over shaded bands for faults. Calls and returns are evenly spaced, so the
 * timeline fits the page regardless of durations. The offending operation is centered.
 */
export function timelineOf(
  { operations, faults = [] }: Excerpt,
  { evidence = [], witness = [], last }: Verdict,
): Html {
  const positions = operations
    .flatMap(({ called, returned }) => (returned === null ? [called] : [called, returned]))
    .sort((a, b) => a - b);
  const rankOf = (position: number): number => {
    const rank = positions.findLastIndex((candidate) => candidate <= position);
    return positions[rank] === position ? rank : rank + 0.5;
  };
  const offender = operations.find((op) => op.id === last);
  const middle = offender
    ? (rankOf(offender.called) + rankOf(offender.returned ?? Infinity)) / 2
    : positions.length / 2;
  const half = Math.max(middle + 1, positions.length - middle);
  const percentOf = (position: number | null) =>
    position === null ? 100 : 50 + (50 * (rankOf(position) - middle)) / half;
  const span = (from: number, to: number | null) =>
    `left:${percentOf(from).toFixed(2)}%;right:${(100 - percentOf(to)).toFixed(2)}%`;
  const bands = faults
    .filter(({ from, to }) => from < positions.at(-1)! && (to ?? Infinity) > positions[0]!)
    .map(({ label, from, to }) => markup`<span style="${span(from, to)}">${label}</span>`);
  const row = (op: HistoryOperation): Html => {
    const number = (evidence.length > 0 ? evidence : witness).indexOf(op.id) + 1;
    const role = op === offender ? "culprit accused" : evidence.includes(op.id) ? "culprit" : "";
    return markup`<li class="${role} ${op.outcome}"><span><b>${number > 0 && number}</b>${describeWithOutcome(op)}</span><div><i style="${span(op.called, op.outcome === "unknown" ? null : op.returned)}"></i></div></li>`;
  };
  return markup`<div class="timeline"><div class="bands">${bands}</div><ol>${operations.map(row)}</ol></div>`;
}
