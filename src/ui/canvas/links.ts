/** Draws links. The idle links of a mesh fade, and faulty links stand out. */
import type { NetworkFrame } from "../../worker/messages/frame.ts";
import { circle, type DrawContext } from "./draw-context.ts";
import type { Palette } from "./colors.ts";
import {
  boxAround,
  boxesOverlap,
  grow,
  isInside,
  union,
  type Box,
  type Point,
} from "./geometry.ts";
import { Pen } from "./kit/pen.ts";
import { headingOn, isCut, pointOn, type LinkPath, type PairState } from "./link-paths.ts";

/** Draws the links, batching those with the same style into one canvas path. */
export function drawLinks(
  ctx: DrawContext,
  palette: Palette,
  r: number,
  paths: readonly LinkPath[],
  states: ReadonlyMap<string, PairState>,
): void {
  const plain: LinkPath[] = [];
  const altered: LinkPath[] = [];
  const faint: LinkPath[] = [];
  const partitioned: LinkPath[] = [];
  const cutLinks: LinkPath[] = [];
  const stalled: LinkPath[] = [];
  const halves: { readonly path: LinkPath; readonly state: PairState }[] = [];
  for (const path of paths) {
    const state = states.get(path.pair.key);
    if (state?.stalled && isCut(path.pair, state)) stalled.push(path);
    else if (state && isCut(path.pair, state))
      (state.partitioned ? partitioned : cutLinks).push(path);
    else if (state && (state.cutThere || state.cutBack)) halves.push({ path, state });
    else if (state && state.altered !== null) altered.push(path);
    else (path.faint ? faint : plain).push(path);
  }
  const thin = Math.max(1, Math.min(2.4, r * 0.048));
  ctx.lineCap = "butt";
  stroke(ctx, faint, palette.line, thin * 0.8, []);
  stroke(
    ctx,
    plain,
    paths.length > 40 ? palette.hairline : palette.link,
    thin * (paths.length > 150 ? 0.6 : 1),
    [],
  );
  stroke(ctx, altered, palette.unknown, thin * 1.3, [9, 3.5]);
  ctx.lineCap = "round";
  stroke(
    ctx,
    partitioned.filter((path) => path.faint),
    palette.line,
    thin,
    [1, 7],
  );
  ctx.globalAlpha = partitioned.length > 150 ? 0.3 : 1;
  stroke(
    ctx,
    partitioned.filter((path) => !path.faint),
    palette.link,
    thin,
    [2, 7],
  );
  ctx.globalAlpha = 1;
  stroke(ctx, cutLinks, palette.broken, thin, [2, 7]);
  const single = stalled.filter(({ pair }) => !states.get(pair.key)!.partitioned);
  ctx.globalAlpha = stalled.length > 150 ? 0.22 : 0.8;
  stroke(ctx, stalled, palette.unknown, thin * 1.4, [0.5, 5.5]);
  ctx.globalAlpha = 1;
  if (single.length <= 60)
    for (const path of single) drawHourglass(ctx, palette, r, pointOn(path, path.anchor));
  for (const path of [...plain, ...faint, ...altered]) drawDirection(ctx, palette, r, path);
  for (const { path, state } of halves) drawHalf(ctx, palette, r, path, state);
  if (cutLinks.length <= 60)
    for (const path of cutLinks) drawScissors(ctx, palette, r, pointOn(path, path.anchor));
  for (const path of paths) {
    const state = states.get(path.pair.key);
    if (!state) continue;
    if (paths.length <= 120) drawGates(ctx, palette, r, path, state, paths.length > 16);
    if (state.altered !== null && !isCut(path.pair, state)) drawAltered(ctx, palette, r, path);
  }
}

function stroke(
  ctx: DrawContext,
  paths: readonly LinkPath[],
  color: string,
  width: number,
  dash: number[],
): void {
  if (paths.length === 0) return;
  ctx.beginPath();
  for (const path of paths) trace(ctx, path);
  ctx.strokeStyle = color;
  ctx.lineWidth = width;
  ctx.setLineDash(dash);
  ctx.stroke();
  ctx.setLineDash([]);
}

/** Adds a link's curve to the current path. */
export function trace(ctx: DrawContext, path: LinkPath): void {
  ctx.moveTo(path.from.x, path.from.y);
  const { control, control2, to } = path;
  if (control2) ctx.bezierCurveTo(control.x, control.y, control2.x, control2.y, to.x, to.y);
  else if (path.bent) ctx.quadraticCurveTo(control.x, control.y, to.x, to.y);
  else ctx.lineTo(to.x, to.y);
}

/** The length of the pieces in which a link is tested against text, in pixels. */
const PIECE = 10;

/** Adds a link's curve to the current path, leaving out the pieces within `margin` px of one of the boxes. */
export function traceAround(
  ctx: DrawContext,
  path: LinkPath,
  boxes: readonly Box[],
  margin = 0,
): void {
  const corners = [path.from, path.control, path.control2 ?? path.control, path.to];
  const bounds = union(corners.map((point) => boxAround(point, 2, 2)));
  const near = boxes.map((box) => grow(box, margin)).filter((box) => boxesOverlap(box, bounds));
  const pieces = Math.ceil(path.length / PIECE);
  let drawing = false;
  for (let i = 0; i <= pieces; i++) {
    const point = pointOn(path, i / pieces);
    const free = !near.some((box) => isInside(point, box));
    if (free && drawing) ctx.lineTo(point.x, point.y);
    else if (free) ctx.moveTo(point.x, point.y);
    drawing = free;
  }
}

/** Draws an arrowhead at the receiving end of a one-way link. */
function drawDirection(ctx: DrawContext, palette: Palette, r: number, path: LinkPath): void {
  const { pair } = path;
  if (pair.there === pair.back) return;
  const tip = pointOn(path, pair.there ? 1 : 0);
  const color = path.faint ? palette.hairline : palette.ink3;
  drawArrowhead(ctx, tip, heading(path, 1, pair.there), Math.max(8, r * 0.24), color, true);
}

/** Returns a point `by` pixels to the right of the path, as seen in the direction of travel. */
function offsetPoint(path: LinkPath, t: number, there: boolean, by: number): Point {
  const p = pointOn(path, t);
  const h = headingOn(path, t);
  const side = there ? by : -by;
  return { x: p.x - h.y * side, y: p.y + h.x * side };
}

/**
 * Draws a link that is cut in only one direction as two parallel arrows. The arrow for the cut direction ends at a bar.
 */
function drawHalf(
  ctx: DrawContext,
  palette: Palette,
  r: number,
  path: LinkPath,
  state: PairState,
): void {
  const lane = Math.max(3, r * 0.11);
  const head = Math.max(5, r * 0.17);
  const color = state.stalled ? palette.unknown : palette.broken;
  for (const there of [true, false]) {
    if (there ? !path.pair.there : !path.pair.back) continue;
    const cut = there ? state.cutThere : state.cutBack;
    // `t` runs in the direction of travel, from 0 at the sender.
    const at = (t: number): Point => offsetPoint(path, there ? t : 1 - t, there, lane);
    const sketch = (from: number, to: number): void => {
      ctx.beginPath();
      const steps = path.bent ? 8 : 1;
      for (let i = 0; i <= steps; i++) {
        const p = at(from + ((to - from) * i) / steps);
        if (i === 0) ctx.moveTo(p.x, p.y);
        else ctx.lineTo(p.x, p.y);
      }
    };
    ctx.lineCap = "round";
    if (!cut) {
      sketch(0, 1);
      ctx.strokeStyle = palette.ink3;
      ctx.lineWidth = Math.max(1.2, r * 0.038);
      ctx.stroke();
      drawArrowhead(ctx, at(1), heading(path, 1, there), head, palette.ink3, true);
      continue;
    }
    const stop = 0.44;
    sketch(0, stop);
    ctx.strokeStyle = color;
    ctx.lineWidth = Math.max(1.8, r * 0.055);
    ctx.stroke();
    const h = heading(path, stop, there);
    const bar = at(stop);
    const half = Math.max(5, r * 0.17);
    ctx.beginPath();
    ctx.moveTo(bar.x - h.y * half, bar.y + h.x * half);
    ctx.lineTo(bar.x + h.y * half, bar.y - h.x * half);
    ctx.lineWidth = Math.max(2.4, r * 0.075);
    ctx.stroke();
    sketch(stop + 0.14, 1);
    ctx.setLineDash([0.5, 6]);
    ctx.lineWidth = Math.max(1.4, r * 0.045);
    ctx.stroke();
    ctx.setLineDash([]);
    drawArrowhead(ctx, at(1), heading(path, 1, there), head, color, false);
  }
  if (state.stalled) drawHourglass(ctx, palette, r, pointOn(path, 0.5));
  ctx.lineCap = "butt";
}

function heading(path: LinkPath, t: number, there: boolean): Point {
  const h = headingOn(path, there ? t : 1 - t);
  return there ? h : { x: -h.x, y: -h.y };
}

export function drawArrowhead(
  ctx: DrawContext,
  tip: Point,
  h: Point,
  size: number,
  color: string,
  full: boolean,
): void {
  const wing = size * 0.55;
  ctx.beginPath();
  ctx.moveTo(tip.x - h.x * size - h.y * wing, tip.y - h.y * size + h.x * wing);
  ctx.lineTo(tip.x, tip.y);
  ctx.lineTo(tip.x - h.x * size + h.y * wing, tip.y - h.y * size - h.x * wing);
  if (full) {
    ctx.closePath();
    ctx.fillStyle = color;
    ctx.fill();
  } else {
    ctx.strokeStyle = color;
    ctx.lineWidth = Math.max(1.4, size * 0.22);
    ctx.stroke();
  }
}

/** Draws a pair of scissors on a cut link. */
function drawScissors(ctx: DrawContext, palette: Palette, r: number, at: Point): void {
  const pen = new Pen(ctx, palette);
  const line = { stroke: palette.broken, width: 1.8 };
  pen.at(at, Math.max(0.6, r / 36), () => {
    pen.disc(0, 0, 13, { ...line, fill: palette.surface });
    pen.path("M-2.6 2.6 L5 -7.5 M2.6 2.6 L-5 -7.5", line);
    for (const x of [-4.2, 4.2]) pen.disc(x, 5, 2.7, line);
  });
}

/** Draws an hourglass icon on a stalled link, where messages wait. */
function drawHourglass(ctx: DrawContext, palette: Palette, r: number, { x, y }: Point): void {
  const size = Math.max(7, Math.min(14, r * 0.24));
  ctx.beginPath();
  circle(ctx, x, y, size * 1.15);
  ctx.fillStyle = palette.surface;
  ctx.fill();
  ctx.strokeStyle = palette.unknown;
  ctx.lineWidth = 1.2;
  ctx.stroke();
  const [wide, high] = [size * 0.42, size * 0.58];
  ctx.beginPath();
  ctx.moveTo(x - wide, y - high);
  ctx.lineTo(x + wide, y - high);
  ctx.lineTo(x - wide, y + high);
  ctx.lineTo(x + wide, y + high);
  ctx.closePath();
  ctx.lineWidth = Math.max(1.2, size * 0.15);
  ctx.lineJoin = "round";
  ctx.stroke();
}

/**
 * Draws two bars across a link, just before the receiver, to show that messages are held for manual delivery. If
 * `sparing` is set, draws only one bar to reduce clutter.
 */
function drawGates(
  ctx: DrawContext,
  palette: Palette,
  r: number,
  path: LinkPath,
  state: PairState,
  sparing: boolean,
): void {
  const half = Math.max(4, r * 0.15);
  for (const there of [true, false]) {
    if (!(there ? state.heldThere && path.pair.there : state.heldBack && path.pair.back)) continue;
    const t = there ? 1 : 0;
    const h = headingOn(path, t);
    ctx.beginPath();
    for (const back of sparing ? [0] : [0, 4]) {
      const by = there ? -back : back;
      const p = { x: pointOn(path, t).x + h.x * by, y: pointOn(path, t).y + h.y * by };
      ctx.moveTo(p.x - h.y * half, p.y + h.x * half);
      ctx.lineTo(p.x + h.y * half, p.y - h.x * half);
    }
    ctx.strokeStyle = palette.act;
    ctx.lineWidth = 1.8;
    ctx.stroke();
  }
}

/** Draws a wave icon on a link whose latency, loss, or ordering the user has changed. */
function drawAltered(ctx: DrawContext, palette: Palette, r: number, path: LinkPath): void {
  const p = pointOn(path, path.anchor);
  const size = Math.max(6, Math.min(11, r * 0.19));
  ctx.beginPath();
  circle(ctx, p.x, p.y, size);
  ctx.fillStyle = palette.surface;
  ctx.fill();
  ctx.strokeStyle = palette.unknown;
  ctx.lineWidth = 1.2;
  ctx.stroke();
  ctx.beginPath();
  ctx.moveTo(p.x - size * 0.55, p.y);
  ctx.bezierCurveTo(
    p.x - size * 0.2,
    p.y - size * 0.8,
    p.x + size * 0.2,
    p.y + size * 0.8,
    p.x + size * 0.55,
    p.y,
  );
  ctx.lineWidth = 1.5;
  ctx.stroke();
}

/** Returns the hover text for a link: its latency, plus any loss, duplication, or FIFO ordering. */
export function conditionsText(network: NetworkFrame, from: string, to: string): string | null {
  const describe = (one: NetworkFrame["conditions"][number] | undefined): string | null => {
    if (!one) return null;
    const parts = [one.latency.replace("..", "–")];
    if (one.loss > 0) parts.push(`${percent(one.loss)} loss`);
    if (one.duplication > 0) parts.push(`${percent(one.duplication)} duplicated`);
    if (one.order === "fifo") parts.push("FIFO");
    return parts.join(", ");
  };
  const find = (a: string, b: string): NetworkFrame["conditions"][number] | undefined =>
    network.conditions.find((one) => one.from === a && one.to === b);
  const there = describe(find(from, to));
  const back = describe(find(to, from));
  if (there === null || back === null || there === back) return there ?? back;
  return `${from}→${to} ${there}; ${to}→${from} ${back}`;
}

function percent(fraction: number): string {
  return `${Math.round(fraction * 100)}%`;
}
