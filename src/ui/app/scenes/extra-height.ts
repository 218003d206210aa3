/** Finds how much taller a phone's canvas must be to draw what its nodes hold. */
import type { NodeInfo } from "../../../worker/messages/manifest.ts";
import { anatomyOf } from "../../canvas/kit/anatomy.ts";
import { detailOf, layOut, type LayoutOptions } from "../../canvas/layout.ts";

/** The difference between the heights that are tried, in px. */
const STEP = 6;

/**
 * Returns the least height to add to a lesson's canvas so that its nodes keep their insides, such as rows and queues.
 * Returns 0 if they already do, or if adding `most` isn't enough. All lengths are in CSS pixels.
 */
export function extraHeight(
  nodes: readonly NodeInfo[],
  { width, height }: { readonly width: number; readonly height: number },
  most: number,
  options: Pick<LayoutOptions, "nameOf" | "insets"> = {},
): number {
  if (!nodes.some(canLoseInsides)) return 0;
  const keepsInsides = (extra: number): boolean => {
    const detail = detailOf(
      layOut(nodes, width, height + extra, true, { ...options, exact: true }),
    );
    return detail !== "small" && detail !== "dots";
  };
  // A layout that doesn't fit is slow to find, so this bisects instead of trying every step.
  let [tooFew, enough] = [0, Math.floor(most / STEP)];
  if (enough < 1 || keepsInsides(0) || !keepsInsides(enough * STEP)) return 0;
  while (enough - tooFew > 1) {
    const middle = (tooFew + enough) >> 1;
    if (keepsInsides(middle * STEP)) enough = middle;
    else tooFew = middle;
  }
  return enough * STEP;
}

/** Returns whether a node has a part that a crowded canvas drops. A log beside a node always stays. */
function canLoseInsides(node: NodeInfo): boolean {
  const kept = anatomyOf(node, node.id, "small").room;
  return Object.keys(node.room ?? {}).some((part) => !(part in kept));
}
