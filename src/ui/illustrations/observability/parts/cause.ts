import type { Evidence } from "../../../../protocols/observability/evidence.ts";

/** Returns the service that the evidence on the board has exposed, if any. */
export function causeIn(evidence: Evidence): string | undefined {
  if (evidence.type === "logs") return evidence.lines.findLast(({ isCause }) => isCause)?.service;
  if (evidence.type !== "timelines" || !evidence.showsSelfTime) return undefined;
  return evidence.timelines[0]?.tracks.toSorted((a, b) => b.selfMs - a.selfMs)[0]?.service;
}
