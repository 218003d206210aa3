/** Draws a circuit breaker as a switch in a link. */
import type { Parts } from "../../../worker/messages/frame.ts";
import { boxAround, type Box } from "../geometry.ts";
import { headingOn, pointOn, type LinkPath } from "../link-paths.ts";
import type { Pen } from "./pen.ts";

/** How far the lever is lifted in each state, in radians. */
const LIFT = { closed: 0, "half-open": 0.3, open: 0.7 };

/** Returns the box of the breaker on a link that starts at node `owner`. */
export function breakerBox(path: LinkPath, owner: string, scale: number): Box {
  const t = Math.min(0.5, (56 * scale) / path.length);
  return boxAround(pointOn(path, path.pair.a === owner ? t : 1 - t), 48 * scale, 48 * scale);
}

export function drawBreaker(
  pen: Pen,
  path: LinkPath,
  box: Box,
  state: NonNullable<Parts["breaker"]>["state"],
): void {
  const { paper, surface, edge, warning } = pen.palette;
  const { x, y } = headingOn(path, 0.5);
  pen.at({ x: box.x + box.width / 2, y: box.y + box.height / 2 }, box.width / 48, () => {
    pen.ctx.rotate(Math.atan(y / (x || 1e-9)));
    pen.rect({ x: -18, y: -5, width: 36, height: 10 }, 0, { fill: paper });
    const lift = LIFT[state];
    pen.path(`M-18 0 L${36 * Math.cos(lift) - 18} ${-36 * Math.sin(lift)}`, {
      stroke: state === "closed" ? edge : warning,
      width: 4,
      dash: state === "half-open" ? [6, 3] : undefined,
    });
    for (const end of [-18, 18]) pen.disc(end, 0, 5, { fill: surface, stroke: edge });
  });
}
