import type { NodeFrame } from "../../../worker/messages/frame.ts";
import type { Manifest } from "../../../worker/messages/manifest.ts";

/** Whether a node runs, in a word. */
export function statusWord(status: NodeFrame["status"]): string {
  return status === "up" ? "running" : status === "paused" ? "paused" : "crashed";
}

/** How a node betrays: `traitor: says the opposite`. */
export function traitorWord(
  as: string,
  { byzantineBehaviors }: Pick<Manifest, "byzantineBehaviors">,
): string {
  const label = byzantineBehaviors.find(({ id }) => id === as)?.label;
  return label === undefined ? "traitor" : `traitor: ${label}`;
}
