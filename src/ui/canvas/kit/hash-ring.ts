/** Draws a hash ring: an arc for each owner, the nodes' points on it, and the keys along its inside. */
import type { Ring } from "../../../worker/messages/frame.ts";
import { termColor, type Palette } from "../colors.ts";
import { pointOnCircle, type Circle } from "../geometry.ts";
import type { Layout } from "../layout.ts";
import type { Pen, Sign } from "./pen.ts";

export function ringColor(palette: Palette, ring: Ring, node: string): string | undefined {
  const owner = ring.nodes.find(({ id }) => id === node);
  return owner && termColor(palette, owner.epoch).fill;
}

/** Returns where each of the ring's nodes stands, as a fraction of the circle: at its first point, or evenly spaced. */
export function ringSeats({ nodes, points }: Ring): Map<string, number> {
  const single = points.length > 0 && points.length <= nodes.length;
  return new Map(
    nodes.flatMap(({ id }, i): [string, number][] => {
      const at = single ? points.find(({ node }) => node === id)?.at : i / nodes.length;
      return at === undefined ? [] : [[id, at]];
    }),
  );
}

function keyPoint(circle: Circle, at: number, index: number) {
  // Keys alternate between two tracks, so that neighbors stay apart.
  return pointOnCircle({ ...circle, r: circle.r - 15 - (index % 2) * 11 }, at);
}

export function keySigns(ring: Ring, circle: Circle): Sign[] {
  return ring.keys.map(({ at, why }, i) => {
    const { x, y } = keyPoint(circle, at, i);
    return { x: x - 4, y: y - 4, width: 8, height: 8, description: why };
  });
}

export function drawHashRing(pen: Pen, ring: Ring, { circle, positions }: Layout): void {
  if (!circle) return;
  const { ctx, palette } = pen;
  const colorOf = (node: string) => ringColor(palette, ring, node) ?? palette.ink3;
  const angle = (at: number) => (at * 2 - 0.5) * Math.PI;
  pen.disc(circle.x, circle.y, circle.r, {
    stroke: palette.line,
    width: ring.points.length > 0 ? 2 : 8,
  });
  ring.points.forEach(({ at, arc }, i) => {
    const before = ring.points.at(i - 1)!.at;
    ctx.beginPath();
    ctx.lineCap = "butt";
    ctx.arc(circle.x, circle.y, circle.r, angle(i === 0 ? before - 0.9999 : before), angle(at));
    pen.paint({ stroke: colorOf(arc.node), width: 9, dash: arc.open ? [4, 4] : undefined });
  });
  for (const { at, node } of ring.points.length <= 64 ? ring.points : []) {
    const { x, y } = pointOnCircle(circle, at);
    const body = positions.get(node);
    const single = ring.points.length <= ring.nodes.length;
    if (body && single)
      pen.path(`M${x} ${y} L${body.x} ${body.y}`, { stroke: colorOf(node), width: 3 });
    pen.disc(x, y, single ? 8 : 5.5, { fill: colorOf(node), stroke: palette.paper, width: 2.5 });
  }
  ring.keys.forEach(({ at, node, open, moved }, i) => {
    const { x, y } = keyPoint(circle, at, i);
    const color = colorOf(node);
    pen.disc(x, y, 3.6, { fill: open ? palette.paper : color, stroke: color, width: 1.5 });
    if (moved) pen.disc(x, y, 6.5, { stroke: palette.ink, width: 1.5 });
  });
}
