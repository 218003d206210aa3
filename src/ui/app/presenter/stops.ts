import type { Captions } from "../../store/slices/presenter.ts";
import type { Run } from "../../store/run.ts";
import type { TraceRow } from "../../../worker/messages/frame.ts";

/** A violation, promised or not, or a machine that failed: a presentation always holds the picture there. */
export function isViolation({ type, verdict }: TraceRow): boolean {
  // An excused violation has the verdict `unknown`.
  return type === "error" || verdict === "violated" || verdict === "unknown";
}

/**
 * The moments that a clicker walks to, in simulated µs and in order: interventions, turning points such as an election or a
 * verdict, and the lecturer's own captions. Turning points are known only as far as the runs have been played.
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
