import type { Run } from "../run.ts";

/** With more lost messages than this, no single one explains a failure. */
const FEW = 8;

/**
 * Returns the ID of the event that best points at the code behind a failure at the playhead, or null if there is none.
 * It's the loss of a server's message, or else the delivery of the reply that has just reached a client.
 */
export function tellingEvent({ rows, event, time }: Run): number | null {
  const isServer = (id: string | null): boolean => /^n\d+$/.test(id ?? "");
  const past = rows.all.filter(({ id }) => id <= event);
  const lost = past.filter(({ type, node }) => type === "drop" && isServer(node));
  if (lost.length > 0 && lost.length <= FEW) return lost[0]!.id;
  const last = past.findLast(({ type }) => type === "deliver");
  return last?.time === time && isServer(last.peer) && !isServer(last.node) ? last.id : null;
}
