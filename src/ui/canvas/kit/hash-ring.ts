/**
 * Draws a hash ring: an arc for each owner, the nodes' positions, the keys, and a headline in the middle. If the
 * placement has no ring, each node's keys lie in a pile in front of it.
 */
import type { Ring } from "../../../worker/messages/frame.ts";
import { termColor } from "../colors.ts";
import {
  boxAround,
  boxesOverlap,
  grow,
  pointOnCircle,
  type Box,
  type Circle,
} from "../geometry.ts";
import type { Layout } from "../layout.ts";
import { DASHED, type Pen } from "./pen.ts";
import { ringColor, ringSeats } from "./ring-facts.ts";
import { drawPiles, drawKeysAround } from "./ring-keys.ts";

export { drawCarriedKeys } from "./ring-keys.ts";

/** With more positions than this, the boundaries between arcs aren't marked. */
const MAX_TICKS = 200;
/** With up to this many positions, each virtual node gets a pin. */
const MAX_PINS = 20;

/** Draws the ring, keeping its text away from the nodes and from `labels`. The pen records the text and the tooltips. */
export function drawHashRing(pen: Pen, ring: Ring, layout: Layout, labels: readonly Box[]): void {
  const { circle, positions } = layout;
  if (!circle) return;
  const seats = ringSeats(ring, (id) => positions.has(id));
  const nodes = [...positions.values()].map(({ footprint }) => grow(footprint, -2));
  const isFree = (box: Box): boolean =>
    box.x >= 0 &&
    box.y >= 0 &&
    box.x + box.width <= layout.width &&
    box.y + box.height <= layout.height &&
    ![nodes, labels, pen.plates].some((boxes) => boxes.some((other) => boxesOverlap(box, other)));
  if (ring.points.length > 0) drawArcs(pen, ring, circle);
  drawLookup(pen, ring, circle);
  const drawSeatLabels = drawSeats(pen, ring, layout, seats, isFree);
  drawHeadline(pen, ring, circle, isFree);
  (ring.points.length > 0 ? drawKeysAround : drawPiles)(pen, ring, circle, isFree, seats);
  drawSeatLabels();
}

function traceArc({ ctx }: Pen, { x, y, r }: Circle, from: number, to: number): void {
  ctx.beginPath();
  ctx.lineCap = "butt";
  ctx.arc(x, y, r, (from * 2 - 0.5) * Math.PI, (to * 2 - 0.5) * Math.PI);
}

function drawArcs(pen: Pen, ring: Ring, circle: Circle): void {
  const { points } = ring;
  const { palette } = pen;
  const gap = points.length <= MAX_TICKS ? 0.2 / circle.r : 0;
  points.forEach(({ at, arc }, i) => {
    const from = i === 0 ? points.at(-1)!.at - 1 : points[i - 1]!.at;
    traceArc(pen, circle, from, Math.max(from, at - gap));
    const stroke = ringColor(palette, ring, arc.node) ?? palette.ink3;
    pen.paint({ stroke, width: circle.r < 120 ? 7 : 11, dash: arc.open ? [4, 4] : undefined });
  });
  if (points.length > MAX_PINS) return;
  for (const { at, arc } of points) {
    // A node with a single position has a stem instead.
    if (ring.nodes.some((node) => node.at === at)) continue;
    const { x, y } = pointOnCircle(circle, at);
    const fill = ringColor(palette, ring, arc.node) ?? palette.ink3;
    pen.disc(x, y, circle.r < 120 ? 7 : 10, { fill, stroke: palette.paper, width: 2.5 });
  }
}

/** Draws an arrow outside the ring, from the requested key clockwise to each position that stores it. */
function drawLookup(pen: Pen, { lookup, keys }: Ring, circle: Circle): void {
  const from = keys.find(({ id }) => id === lookup?.key)?.at;
  if (!lookup || from === undefined) return;
  const { ink } = pen.palette;
  const track = { ...circle, r: circle.r + 12 };
  const pixel = 1 / (2 * Math.PI * track.r);
  const start = pointOnCircle(track, from);
  for (const stop of lookup.stops) {
    const tip = Math.max(from + 9 * pixel, (stop < from ? stop + 1 : stop) - 13 * pixel);
    traceArc(pen, track, from, tip - 7 * pixel);
    pen.paint({ stroke: ink });
    const corners = [
      pointOnCircle(track, tip),
      ...[-5, 5].map((side) => pointOnCircle({ ...track, r: track.r + side }, tip - 10 * pixel)),
    ];
    pen.path(`M${corners.map(({ x, y }) => `${x} ${y}`).join(" L")} Z`, { fill: ink });
    pen.disc(start.x, start.y, 3, { fill: ink });
  }
}

/**
 * Draws a stem from each labeled position to its node, and reserves room for the label. Returns a function that draws
 * the labels, so that they can go on top of the keys' leader lines.
 */
function drawSeats(
  pen: Pen,
  ring: Ring,
  { circle, positions }: Layout,
  seats: ReadonlyMap<string, number>,
  isFree: (box: Box) => boolean,
): () => void {
  const { palette } = pen;
  const discs = ring.nodes.flatMap((node) => {
    const seat = seats.get(node.id);
    if (node.label === undefined || seat === undefined) return [];
    return [{ ...node, ...pointOnCircle(circle!, seat), color: termColor(palette, node.epoch) }];
  });
  for (const { id, x, y, color, spare } of discs) {
    const body = positions.get(id)!;
    const dash = spare ? DASHED : undefined;
    pen.path(`M${x} ${y} L${body.x} ${body.y}`, { stroke: color.fill, width: 3, dash });
    pen.disc(x, y, 5, { fill: color.fill });
  }
  const labeled: typeof discs = [];
  for (const disc of discs) {
    if (!isFree(boxAround(disc, 18, 8))) continue;
    labeled.push(disc);
    pen.plates.push(boxAround(disc, 24, 24));
  }
  return () => {
    for (const { x, y, color, label, spare } of labeled) {
      const paint = spare
        ? { fill: palette.paper, stroke: color.fill, dash: DASHED }
        : { fill: color.fill, stroke: palette.paper };
      pen.disc(x, y, 12, paint);
      pen.text(label!, x, y, { color: spare ? palette.ink : color.ink });
    }
  };
}

function drawHeadline(
  pen: Pen,
  { headline }: Ring,
  { x, y, r }: Circle,
  isFree: (box: Box) => boolean,
): void {
  if (!headline || r < 70) return;
  const size = Math.max(15, Math.min(28, Math.round(r / 8)));
  const small = r < 180 ? 13 : 16;
  const title = {
    size,
    color: headline.severity ? pen.colorOf(headline.severity) : pen.palette.ink,
  };
  const text = { size: small, weight: 500 };
  const width = Math.max(pen.measure(headline.title, title), pen.measure(headline.text, text));
  const box = boxAround({ x, y }, width + 4, (size + small) * 1.25);
  if (!isFree(box)) return;
  pen.plate(box);
  pen.text(headline.title, x, y - small * 0.6, title);
  pen.text(headline.text, x, y + size * 0.6, text);
}
