import type { Captions } from "../../store/slices/presenter.ts";
import type { Run } from "../../store/run.ts";
import type { TraceRow } from "../../../worker/messages/frame.ts";

/** Returns whether a row is a node's error or a violation, guaranteed or not. A presentation always pauses on these. */
export function isViolation({ type, verdict }: TraceRow): boolean {
  // A violation outside the protocol's fault model has the verdict `unknown`.
  return type === "error" || verdict === "violated" || verdict === "unknown";
}

/**
 * Returns the sorted times that a clicker stops at, in simulated µs: interventions, turning points such as elections
 * and verdicts, and the lecturer's captions. Turning points are known only as far as the runs have been simulated.
 */
export function stopsOf(
  runs: readonly Pick<Run, "branches" | "rows">[],
  captions: Captions,
): readonly number[] {
  const times = runs.flatMap(({ branches, rows }) => [
    ...(branches.find(({ current }) => current)?.interventions.map(({ at }) => at) ?? []),
    ...rows.notable.filter(({ weight }) => weight === "turn").map(({ time }) => time),
  ]);
  const own = Object.keys(captions).map(Number).filter(Number.isInteger);
  return [...new Set([...times, ...own])].toSorted((a, b) => a - b);
}
