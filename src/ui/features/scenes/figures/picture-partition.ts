/** Turns a line that the user drew on an illustration into a partition. */
import { listOf } from "../../../../sim/text/plural.ts";
import { linked, type Manifest } from "../../../../worker/messages/manifest.ts";
import { splitBy, type Box, type Point } from "../../../illustrations/kit/strokes.ts";

/** A place where a picture draws a node, in client coordinates. A picture can draw a node more than once. */
interface Spot extends Point {
  readonly id: string;
}

/** A line on a picture, and how it divides the nodes there. */
export interface DrawnLine {
  readonly points: readonly Point[];
  readonly box: Box;
  readonly spots: readonly Spot[];
  /** The nodes on each side, or null if they're all on one side. */
  readonly sides: readonly [readonly string[], readonly string[]] | null;
}

/** Returns the center of a `Clickable` area or of a `Person`. */
function centerOf(element: SVGGElement): Point {
  const center = element.dataset["center"]?.split(" ").map(Number);
  if (center) return new DOMPoint(center[0], center[1]).matrixTransform(element.getScreenCTM()!);
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2 };
}

/** Finds the nodes in the picture. A `Person` counts only if its node has no `Clickable` area. */
function spotsIn(picture: Element, ids: readonly string[]): Spot[] {
  const { left, top, right, bottom } = picture.getBoundingClientRect();
  const find = (selector: string): Point[] =>
    [...picture.querySelectorAll<SVGGElement>(selector)]
      .filter((element) => !element.closest('[style*="opacity: 0;"]'))
      .map(centerOf)
      .filter(({ x, y }) => x >= left && x <= right && y >= top && y <= bottom);
  return ids.flatMap((id) => {
    const areas = find(`[data-subject="node ${CSS.escape(id)}"]`);
    const places = areas.length > 0 ? areas : find(`[data-person="${CSS.escape(id)}"]`);
    return places.map(({ x, y }) => ({ id, x, y }));
  });
}

/** Divides the nodes of the picture inside `surface` along a line, as the canvas does. */
export function measureLine(
  points: readonly Point[],
  surface: Element,
  { nodes }: Manifest,
): DrawnLine {
  const picture = surface.querySelector("[data-illustration]");
  const ids = nodes.map(({ id }) => id);
  const spots = picture ? spotsIn(picture, ids) : [];
  const box = surface.getBoundingClientRect();
  const split = splitBy(points, spots, box);
  return { points, box, spots, sides: split && [[...new Set(split[0])], [...new Set(split[1])]] };
}

/**
 * Returns why a line can't become a partition, or null if it can. `within` is the partition that the line subdivides,
 * if there is one.
 */
export function refusalOf(
  { sides }: DrawnLine,
  within: readonly (readonly string[])[] | null,
): string | null {
  if (!sides) return "All the nodes are on one side of that line. Draw it between them.";
  const onBoth = sides[0].find((id) => sides[1].includes(id));
  if (onBoth) return `${onBoth} appears on both sides of that line. Draw it somewhere else.`;
  const missing = within?.flat().find((id) => !sides.some((side) => side.includes(id)));
  return missing ? `${missing} isn’t in the picture, so that line can’t divide its group.` : null;
}

/**
 * A partition leaves out the nodes that the picture doesn't draw. This returns a sentence about those among `ids` that
 * can therefore still reach both sides, or null if there are none.
 */
export function noteOnBridges(
  sides: readonly (readonly string[])[],
  ids: readonly string[],
  manifest: Manifest,
): string | null {
  const bridges = ids.filter((id) =>
    sides.every((side) => !side.includes(id) && side.some((to) => linked(manifest, id, to))),
  );
  if (bridges.length === 0) return null;
  if (bridges.length === 1)
    return `${bridges[0]} isn’t in the picture, so it stays connected to both sides.`;
  const names = bridges.length > 3 ? `${bridges.length} nodes` : listOf(bridges);
  return `${names} aren’t in the picture, so they stay connected to both sides.`;
}
