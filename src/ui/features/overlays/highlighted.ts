import type { VerdictFrame } from "../../../worker/messages/frame.ts";
import type { Run } from "../../store/run.ts";

/** The verdict that the present alarm is about. */
export function brokenInvariant(run: Run): VerdictFrame | null {
  const { breakReason } = run;
  if (breakReason?.type !== "violation") return null;
  const violated = run.verdicts.filter((verdict) => verdict.result.verdict === "violated");
  return (
    violated.find((verdict) => verdict.result.expert === breakReason.expert) ??
    violated.find((verdict) => verdict.guaranteed) ??
    null
  );
}

/** The nodes that the present alarm names. */
export function accusedBy(run: Run): readonly string[] {
  if (run.breakReason?.type === "error") {
    const node = run.rows.find(run.breakReason.event)?.node;
    return node === null || node === undefined ? NOBODY : [node];
  }
  return brokenInvariant(run)?.result.nodes ?? NOBODY;
}

const NOBODY: readonly string[] = [];
