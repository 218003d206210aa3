import type { NodeFrame } from "../../../worker/messages/frame.ts";
import type { Manifest } from "../../../worker/messages/manifest.ts";

/** Returns the label for a node's status. */
export function statusLabel(status: NodeFrame["status"]): string {
  return status === "up" ? "running" : status === "paused" ? "paused" : "crashed";
}

/** Returns the label for a Byzantine node, such as `traitor: says the opposite`. */
export function byzantineLabel(
  as: string,
  { byzantineBehaviors }: Pick<Manifest, "byzantineBehaviors">,
): string {
  const label = byzantineBehaviors.find(({ id }) => id === as)?.label;
  return label === undefined ? "traitor" : `traitor: ${label}`;
}
