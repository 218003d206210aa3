import type { Captions } from "../../store/slices/presenter.ts";
import type { Run } from "../../store/run.ts";
import type { TraceRow } from "../../../worker/messages/frame.ts";

/**
 * Returns whether a trace event is a node error or an invariant violation. This includes invariants that the protocol
 * doesn't guarantee. A presentation always pauses at these events.
 */
export function isViolation({ type, verdict }: TraceRow): boolean {
  // A violation has the verdict `unknown` if the run contains faults that the protocol isn't designed to tolerate.
  return type === "error" || verdict === "violated" || verdict === "unknown";
}

/**
 * Returns the times at which a presentation clicker pauses playback, sorted, in simulated µs. It pauses at
 * interventions, at the lecturer's captions, and at turning points such as elections. Turning points that haven't been
 * simulated yet are missing.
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
