/** Draws outlines around groups of nodes, such as those that acknowledged a write or answered a read. */
import { polygonHull } from "d3";
import type { Outline } from "../../worker/messages/frame.ts";
import type { DrawContext } from "./draw-context.ts";
import type { Palette } from "./colors.ts";
import { boxesOverlap, type Box } from "./geometry.ts";
import { occupiedBox, type Layout, type NodePosition } from "./layout.ts";

/**
 * The distance from a node's center to the outline around its group, in node radii. It's large enough to enclose the
 * data and caption under the node.
 */
const AROUND = 2.05;
const LOWER = 0.36;
const CORNERS = 40;

export function drawOutlines(
  ctx: DrawContext,
  palette: Palette,
  layout: Layout,
  outlines: readonly Outline[],
): void {
  outlines.forEach((outline, i) => {
    const positions = outline.nodes.flatMap((id) => layout.positions.get(id) ?? []);
    if (positions.length === 0) return;
    const color = colorOf(palette, outline);
    const edge = hull(positions, grownBy(i));
    ctx.beginPath();
    edge.forEach(([x, y], at) => (at === 0 ? ctx.moveTo(x, y) : ctx.lineTo(x, y)));
    ctx.closePath();
    ctx.globalAlpha = 0.11;
    ctx.fillStyle = color;
    ctx.fill();
    ctx.globalAlpha = 1;
    ctx.strokeStyle = color;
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
    // Outline the text in the background color so that it's readable where another outline passes behind it.
    ctx.strokeStyle = palette.surface;
    ctx.lineWidth = height * 0.3;
    ctx.strokeText(outline.label, x + width / 2, y + height);
    ctx.fillStyle = colorOf(palette, outline);
    ctx.fillText(outline.label, x + width / 2, y + height);
  }
}

function colorOf(palette: Palette, { tone }: Outline): string {
  return tone === "write" ? palette.tone.leader : palette.act;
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
    if (positions.length === 0) return;
    const others = [...layout.positions.values()].filter(
      (position) => !positions.includes(position),
    );
    const taken = [...names, ...others.map((position) => occupiedBox(position, NO_DECORATIONS))];
    const position = labelAnchor(positions, outline, outlines);
    const width = ctx.measureText(outline.label).width + 12;
    const edge = hull(positions, grownBy(i));
    names.push({ outline, ...placeLabel(edge, position, layout, width, taken) });
  });
  return names;
}

/** An outline's label must avoid the nodes themselves, but it may overlap their data cells, captions, and crowns. */
const NO_DECORATIONS = { cells: 0, caption: false, isLeader: false };

const sizeOf = ({ r }: Layout): number => Math.max(12, r * 0.36);
/** Each outline is a little larger than the previous one, so outlines around the same nodes don't coincide. */
const grownBy = (index: number): number => 1 + index * 0.07;

function hull(
  positions: readonly NodePosition[],
  grown: number,
): readonly (readonly [number, number])[] {
  const points = positions.flatMap(({ x, y, r }) =>
    Array.from({ length: CORNERS }, (_, i): [number, number] => {
      const angle = (i / CORNERS) * 2 * Math.PI;
      const away = r * AROUND * grown;
      return [x + away * Math.cos(angle), y + r * LOWER + away * Math.sin(angle)];
    }),
  );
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
