import type { VerdictFrame } from "../../../worker/messages/frame.ts";
import { isFalse } from "../../../worker/messages/verdicts.ts";
import type { Run } from "../../store/run.ts";

/** If an invariant violation stopped the run, returns that invariant's verdict. Otherwise, returns null. */
export function violatedInvariant(run: Run): VerdictFrame | null {
  const { breakReason } = run;
  if (breakReason?.type !== "violation") return null;
  const violated = run.verdicts.filter((verdict) => verdict.result.verdict === "violated");
  return (
    violated.find((verdict) => verdict.result.expert === breakReason.expert) ??
    violated.find((verdict) => verdict.guaranteed) ??
    null
  );
}

/** Returns the nodes involved in the violation or error that stopped the run. */
export function highlightedNodes(run: Run): readonly string[] {
  if (run.breakReason?.type === "error") {
    const node = run.rows.find(run.breakReason.event)?.node;
    return node === null || node === undefined ? NO_NODES : [node];
  }
  return violatedInvariant(run)?.result.nodes ?? NO_NODES;
}

/**
 * Returns the verdicts that a lesson flags: those among `flags` (invariant IDs) that are false at the playhead, even if
 * the cause is a fault outside the protocol's model.
 */
export function flaggedVerdicts(run: Run, flags: readonly string[] = []): readonly VerdictFrame[] {
  return run.verdicts.filter(({ id, result }) => flags.includes(id) && isFalse(result));
}

/**
 * Returns the nodes to mark for a violation that involves `ids`. If one of the clients got a wrong answer, those that
 * were served correctly are left out, because a mark on them would look like blame.
 */
export function flaggedNodes(nodes: Run["nodes"], ids = NO_NODES): readonly string[] {
  const latest = (id: string) => nodes.get(id)?.outcomes?.latest;
  const others = ids.filter((id) => latest(id)?.service !== "served");
  return others.some((id) => latest(id)?.note) ? others : ids;
}

const NO_NODES: readonly string[] = [];
