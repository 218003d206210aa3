/** Draws outlines around groups of nodes, such as those that acknowledged a write or answered a read. */
import { polygonHull } from "d3";
import type { Outline } from "../../worker/messages/frame.ts";
import type { DrawContext } from "./draw-context.ts";
import type { Palette } from "./colors.ts";
import { boxesOverlap, grow, type Box } from "./geometry.ts";
import type { Layout, NodePosition } from "./layout.ts";

/** The radius of an outline's corners, in pixels. */
const ROUND = 22;
const CORNERS = 40;

/** Calls `paint` for each outline, with its shape as the current path. */
function traceEach(
  ctx: DrawContext,
  layout: Layout,
  outlines: readonly Outline[],
  paint: (outline: Outline) => void,
): void {
  outlines.forEach((outline, i) => {
    const positions = outline.nodes.flatMap((id) => layout.positions.get(id) ?? []);
    if (positions.length === 0) return;
    const edge = hull(positions, grownBy(i), layout);
    ctx.beginPath();
    edge.forEach(([x, y], at) => (at === 0 ? ctx.moveTo(x, y) : ctx.lineTo(x, y)));
    ctx.closePath();
    paint(outline);
  });
}

/** Tints the inside of each outline. */
export function fillOutlines(
  ctx: DrawContext,
  palette: Palette,
  layout: Layout,
  outlines: readonly Outline[],
): void {
  traceEach(ctx, layout, outlines, (outline) => {
    ctx.globalAlpha = 0.11;
    ctx.fillStyle = colorOf(palette, outline);
    ctx.fill();
    ctx.globalAlpha = 1;
  });
}

/** Draws the edge and the label of each outline. */
export function drawOutlines(
  ctx: DrawContext,
  palette: Palette,
  layout: Layout,
  outlines: readonly Outline[],
): void {
  traceEach(ctx, layout, outlines, (outline) => {
    ctx.strokeStyle = colorOf(palette, outline);
    ctx.lineWidth = Math.max(2, layout.r * 0.07);
    ctx.lineJoin = "round";
    if (outline.incomplete) ctx.setLineDash([layout.r * 0.26, layout.r * 0.2]);
    ctx.stroke();
    ctx.setLineDash([]);
  });
  for (const { x, y, width, height, outline } of placeOutlineLabels(
    ctx,
    palette,
    layout,
    outlines,
  )) {
    ctx.textAlign = "center";
    ctx.textBaseline = "bottom";
    // Clear the background, because a link or another outline may pass behind the text.
    ctx.fillStyle = palette.paper;
    ctx.beginPath();
    ctx.roundRect(x, y - 2, width, height + 3, 5);
    ctx.fill();
    ctx.fillStyle = colorOf(palette, outline);
    ctx.fillText(outline.label, x + width / 2, y + height);
  }
}

function colorOf(palette: Palette, { tone }: Outline): string {
  return tone === "write" ? palette.warning : palette.act;
}

interface OutlineLabel extends Box {
  readonly outline: Outline;
}

/** Returns the positions of the outlines' labels. Also sets their font on `ctx`. */
export function placeOutlineLabels(
  ctx: DrawContext,
  palette: Palette,
  layout: Layout,
  outlines: readonly Outline[],
): readonly OutlineLabel[] {
  // Return early, because this runs on every frame and setting a font forces a style recalculation.
  if (outlines.length === 0) return [];
  ctx.font = `650 ${sizeOf(layout)}px ${palette.text}`;
  const names: OutlineLabel[] = [];
  outlines.forEach((outline, i) => {
    const positions = outline.nodes.flatMap((id) => layout.positions.get(id) ?? []);
    if (positions.length === 0 || outline.label === "") return;
    const others = [...layout.positions.values()].filter(
      (position) => !positions.includes(position),
    );
    const taken = [...names, ...others.map(({ footprint }) => footprint)];
    const position = labelAnchor(positions, outline, outlines);
    const width = ctx.measureText(outline.label).width + 12;
    const edge = hull(positions, grownBy(i), layout);
    names.push({ outline, ...placeLabel(edge, position, layout, width, taken) });
  });
  return names;
}

const sizeOf = ({ r }: Layout): number => Math.max(14, r * 0.4);
/** Each outline is a little larger than the previous one, so outlines around the same nodes don't coincide. */
const grownBy = (index: number): number => index * 6;

/** Returns the corners of an outline around the nodes. It stays on the canvas, even if a node is near the edge. */
export function hull(
  positions: readonly NodePosition[],
  grown: number,
  canvas: Pick<Layout, "width" | "height">,
): readonly (readonly [number, number])[] {
  const radius = ROUND + grown;
  // The first outline keeps a wider margin, so that it doesn't coincide with the second.
  const margin = radius + (grown > 0 ? 2 : 6);
  const within = (value: number, size: number) => Math.max(margin, Math.min(size - margin, value));
  const points = positions.flatMap(({ footprint, anatomy }) => {
    const { x, y, width, height } = grow(footprint, anatomy ? 8 - ROUND : -footprint.width / 2);
    return Array.from({ length: CORNERS }, (_, i): [number, number] => {
      const angle = ((i + 0.5) / CORNERS) * 2 * Math.PI;
      const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
      return [
        within(x + (cos > 0 ? width : 0), canvas.width) + radius * cos,
        within(y + (sin > 0 ? height : 0), canvas.height) + radius * sin,
      ];
    });
  });
  return polygonHull(points) ?? points;
}

/** Chooses the node that an outline's label goes next to. Prefers a node that no other outline encloses. */
function labelAnchor(
  positions: readonly NodePosition[],
  own: Outline,
  all: readonly Outline[],
): NodePosition {
  const shared = (id: string): boolean =>
    all.some((other) => other !== own && other.nodes.includes(id));
  return (
    positions.find(({ id }) => !shared(id)) ??
    positions[own.tone === "write" ? 0 : positions.length - 1]!
  );
}

/** Positions a label above its outline, as close to its node as possible without covering anything. */
function placeLabel(
  edge: readonly (readonly [number, number])[],
  position: NodePosition,
  layout: Layout,
  width: number,
  taken: readonly Box[],
): Box {
  const { r } = layout;
  const height = sizeOf(layout);
  const half = width / 2;
  const points = [0, -1, 1, -2, 2].flatMap((steps) => {
    const x = Math.max(half, Math.min(layout.width - half, position.x + steps * r * 0.9));
    const low = topWithin(edge, x - half, x + half) - height * 0.3;
    return Array.from({ length: 10 }, (_, lines) => {
      const y = Math.max(2, low - height * (1 + lines));
      const box = { x: x - half, y, width, height };
      const covers = taken.some((other) => boxesOverlap(box, other));
      return { box, cost: -y + Math.abs(steps) * r * 0.2 + (covers ? layout.height : 0) };
    });
  });
  return points.reduce((a, b) => (b.cost < a.cost ? b : a)).box;
}

/** Returns the y-coordinate of an outline's highest point between `left` and `right`. */
function topWithin(
  edge: readonly (readonly [number, number])[],
  left: number,
  right: number,
): number {
  let top = Infinity;
  edge.forEach(([x, y], i) => {
    const [nextX, nextY] = edge[(i + 1) % edge.length]!;
    for (let step = 0; step <= 8; step++) {
      const t = step / 8;
      const at = x + (nextX - x) * t;
      if (at >= left && at <= right) top = Math.min(top, y + (nextY - y) * t);
    }
  });
  return top;
}
