/** Describes an event's happened-before relationships in words. */
import { numeral, plural } from "../../../sim/text/plural.ts";
import type { TraceRow } from "../../../worker/messages/frame.ts";
import type { ConeCounts } from "./CausalSummary.tsx";

/** Returns a sentence such as `34 events happened before, 120 happened after, 18 are concurrent.` */
export function describeCone({ past, future, concurrent }: ConeCounts): string {
  return [
    past === 0
      ? "nothing happened before"
      : plural(past, "{n} event happened before", "{n} events happened before"),
    future === 0 ? "nothing has happened after" : `${numeral(future)} happened after`,
    concurrent === 0
      ? "none are concurrent."
      : plural(concurrent, "{n} is concurrent.", "{n} are concurrent."),
  ].join(", ");
}

/**
 * Returns an event's name, such as `n2’s RequestVote 4`. An event that has no node, such as an intervention or an
 * invariant's result, is named by its label alone.
 */
export function eventName({
  node,
  type,
  label,
}: Pick<TraceRow, "node" | "type" | "label">): string {
  if (node === null) return label;
  return type === "deliver" ? `${label} at ${node}` : `${node}’s ${label}`;
}
