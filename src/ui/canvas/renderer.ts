/**
 * Renders the canvas in three layers. The backdrop layer has the background dots, links, and partition boundary. The
 * ground layer adds the static parts of the nodes. The top layer has everything that moves. The first two layers are
 * cached offscreen, and a change to a node repaints only that node's area.
 */
import type { NodeFrame } from "../../worker/messages/frame.ts";
import type { DrawContext } from "./draw-context.ts";
import type { Palette } from "./colors.ts";
import { boxesOverlap, type Box, type Point } from "./geometry.ts";
import { nodesNear, repaintBox, occupiedBox, type Layout, type NodePosition } from "./layout.ts";
import { alteredLabel, conditionsText, drawLinks, MAX_ALTERED_LABELS, trace } from "./links.ts";
import {
  drawGhosts,
  drawMessages,
  drawTags,
  glyphSize,
  type Ghost,
  type Mark,
  type Tag,
} from "./messages.ts";
import { drawCompactNode, compactNodeLabel } from "./compact-nodes.ts";
import { drawNode } from "./nodes.ts";
import { MANY_LINKS, pointOn, type LinkPath } from "./link-paths.ts";
import { drawBoundary } from "./partition.ts";
import type { CutTarget } from "./cut-target.ts";
import {
  dimPalette,
  isNodeHighlighted,
  isPairHighlighted,
  isDirectionHighlighted,
} from "./highlight.ts";
import { drawArrows } from "./arrows.ts";
import { drawOutlines, placeOutlineLabels } from "./outlines.ts";
import { cutOrHeal } from "./gesture-lines.ts";
import { DUPLICATE_RADIUS } from "./message-drag.ts";
import {
  cutPreviewPoint,
  cutPreviewText,
  drawCutPreview,
  drawDragPreview,
  type DragPreview,
} from "./drag-preview.ts";
import { pathOfTarget, type Plan } from "./plan.ts";
import { drawHalo, drawPulses, drawRings, type Pulse } from "./rings.ts";
import type { Scene, Target } from "./scene.ts";
import { isStalled, queueTags } from "./stalled.ts";

/** The canvas's zoom transform: a scale `k` and a translation in CSS pixels. */
export interface Zoom {
  readonly k: number;
  readonly x: number;
  readonly y: number;
}

/** A line that the user is drawing. */
export interface Stroke {
  readonly tool: "cut" | "partition";
  readonly points: readonly Point[];
  /** The links that the line would cut. */
  readonly cuts: readonly LinkPath[];
  /** The segments that extend the drawn line to the edges of the canvas. */
  readonly extensions: readonly (readonly [Point, Point])[];
}

/** Everything needed to draw one frame. */
export interface RenderFrame {
  readonly scene: Scene;
  readonly plan: Plan;
  readonly palette: Palette;
  readonly time: number;
  /** The current wall-clock time, in ms. */
  readonly now: number;
  readonly marks: readonly Mark[];
  readonly ghosts: readonly Ghost[];
  readonly pulses: readonly Pulse[];
  readonly stroke: Stroke | null;
  /** The message being dragged. */
  readonly dragPreview: DragPreview | null;
  /** The link, or one direction of it, that the cut tool is hovering over. */
  readonly cutTarget: CutTarget | null;
  /**
   * With reduced motion, the number of jumps in which a message crosses its link. If null, messages and timer rings
   * move smoothly.
   */
  readonly steps: number | null;
}

export class Renderer {
  readonly screen: DrawContext;
  private readonly backdrop = layer();
  private readonly ground = layer();
  private scale = 1;
  private width = 0;
  private height = 0;
  private zoom: Zoom = { k: 1, x: 0, y: 0 };
  private stale = true;
  private drawnPlan: Plan | null = null;
  private drawnPalette: Palette | null = null;
  private readonly drawnNodes = new Map<string, NodeFrame>();
  private drawnHighlighted: readonly string[] = [];
  private drawnHighlight: Scene["highlight"] = null;
  private drawnOutlines: Scene["outlines"] = [];
  private drawnRings: Scene["rings"] = "all";
  private drawnArrows: Scene["arrows"] = [];
  private draws = 0;

  constructor(private readonly canvas: HTMLCanvasElement) {
    this.screen = drawContextOf(canvas);
  }

  resize(width: number, height: number, scale: number): void {
    if (width === this.width && height === this.height && scale === this.scale) return;
    this.width = width;
    this.height = height;
    this.scale = scale;
    for (const one of [this.canvas, this.backdrop.canvas, this.ground.canvas]) {
      one.width = Math.round(width * scale);
      one.height = Math.round(height * scale);
    }
    this.stale = true;
  }

  zoomTo(zoom: Zoom): void {
    this.zoom = zoom;
    this.stale = true;
  }

  /** Invalidates the cached layers, for example after a font loads. */
  invalidate(): void {
    this.stale = true;
  }

  draw(renderFrame: RenderFrame): void {
    this.refresh(renderFrame);
    const { screen } = this;
    screen.setTransform(1, 0, 0, 1, 0, 0);
    screen.drawImage(this.ground.canvas, 0, 0);
    this.toWorld(screen);
    drawDynamicLayer(screen, renderFrame);
    this.draws += 1;
    // Tests read this count to check that an idle canvas doesn't redraw.
    this.canvas.dataset["draws"] = String(this.draws);
  }

  /** Paints a whole frame into another context, at one unit per CSS pixel. This is used for SVG export. */
  paintWith(drawContext: DrawContext, renderFrame: RenderFrame): void {
    const { zoom } = this;
    const toWorld = (): void => drawContext.setTransform(zoom.k, 0, 0, zoom.k, zoom.x, zoom.y);
    drawContext.fillStyle = renderFrame.palette.surface;
    drawContext.fillRect(0, 0, this.width, this.height);
    toWorld();
    this.drawBackdrop(drawContext, renderFrame);
    for (const frame of renderFrame.scene.nodes.values())
      drawSceneNode(drawContext, frame, renderFrame);
    drawDynamicLayer(drawContext, renderFrame);
  }

  private toWorld(ctx: DrawContext): void {
    const { scale, zoom } = this;
    ctx.setTransform(scale * zoom.k, 0, 0, scale * zoom.k, scale * zoom.x, scale * zoom.y);
  }

  private refresh(renderFrame: RenderFrame): void {
    const { scene, plan, palette } = renderFrame;
    const before = this.drawnPlan;
    const everything =
      this.stale ||
      before === null ||
      this.drawnPalette !== palette ||
      this.drawnHighlight !== scene.highlight ||
      this.drawnOutlines !== scene.outlines ||
      this.drawnRings !== scene.rings ||
      this.drawnArrows !== scene.arrows ||
      before.layout !== plan.layout ||
      before.states !== plan.states ||
      before.boundary !== plan.boundary ||
      before.shown !== plan.shown;
    if (everything) {
      this.paintBackdrop(renderFrame);
      this.ground.ctx.setTransform(1, 0, 0, 1, 0, 0);
      this.ground.ctx.drawImage(this.backdrop.canvas, 0, 0);
      this.toWorld(this.ground.ctx);
      for (const frame of scene.nodes.values()) this.paintNode(frame, renderFrame);
      this.drawnNodes.clear();
    } else {
      const changed: string[] = [];
      for (const frame of scene.nodes.values()) {
        if (this.drawnNodes.get(frame.id) === frame) continue;
        const was = this.drawnNodes.get(frame.id);
        if (was && looksSame(was, frame)) continue;
        changed.push(frame.id);
      }
      for (const id of this.drawnNodes.keys()) if (!scene.nodes.has(id)) changed.push(id);
      if (this.drawnHighlighted !== scene.highlighted)
        for (const id of [...this.drawnHighlighted, ...scene.highlighted])
          if (this.drawnHighlighted.includes(id) !== scene.highlighted.includes(id))
            changed.push(id);
      for (const id of changed) this.repaint(id, renderFrame);
      for (const id of this.drawnNodes.keys()) if (!scene.nodes.has(id)) this.drawnNodes.delete(id);
    }
    for (const frame of scene.nodes.values()) this.drawnNodes.set(frame.id, frame);
    this.drawnHighlighted = scene.highlighted;
    this.drawnHighlight = scene.highlight;
    this.drawnOutlines = scene.outlines;
    this.drawnRings = scene.rings;
    this.drawnArrows = scene.arrows;
    this.drawnPlan = plan;
    this.drawnPalette = palette;
    this.stale = false;
  }

  private paintBackdrop(renderFrame: RenderFrame): void {
    const { ctx } = this.backdrop;
    ctx.setTransform(1, 0, 0, 1, 0, 0);
    ctx.fillStyle = renderFrame.palette.surface;
    ctx.fillRect(0, 0, ctx.canvas.width, ctx.canvas.height);
    this.toWorld(ctx);
    this.drawBackdrop(ctx, renderFrame);
  }

  private drawBackdrop(ctx: DrawContext, { plan, palette, scene }: RenderFrame): void {
    drawDots(ctx, palette, this.width, this.height);
    const stalled = scene.network.stalls?.partition ?? false;
    if (plan.boundary)
      drawBoundary(ctx, palette, plan.layout, { ...plan.boundary, label: null }, stalled);
    const { highlight, outlines } = scene;
    const highlighted = plan.shown.filter(({ pair }) =>
      isPairHighlighted(highlight, pair.a, pair.b),
    );
    if (highlight !== null) {
      const rest = plan.shown.filter((path) => !highlighted.includes(path));
      drawLinks(ctx, dimPalette(palette), plan.layout.r, rest, plan.states);
    }
    drawLinks(ctx, palette, plan.layout.r, highlighted, plan.states);
    drawArrows(ctx, palette, plan.layout, scene);
    drawOutlines(ctx, palette, plan.layout, outlines);
    if (plan.boundary)
      drawBoundary(ctx, palette, plan.layout, { lines: [], label: plan.boundary.label }, stalled);
  }

  private paintNode(frame: NodeFrame, renderFrame: RenderFrame): void {
    drawSceneNode(this.ground.ctx, frame, renderFrame);
  }

  /** Repaints one node's area of the cached image: first the background, and then every node that overlaps the area. */
  private repaint(id: string, renderFrame: RenderFrame): void {
    const { largeCluster, positions } = renderFrame.plan.layout;
    const own = positions.get(id);
    if (!own) return;
    const box = repaintBox(own, largeCluster);
    const { ctx } = this.ground;
    const { scale, zoom } = this;
    const x = Math.max(0, Math.floor((box.x * zoom.k + zoom.x) * scale));
    const y = Math.max(0, Math.floor((box.y * zoom.k + zoom.y) * scale));
    const right = Math.min(
      ctx.canvas.width,
      Math.ceil(((box.x + box.width) * zoom.k + zoom.x) * scale),
    );
    const low = Math.min(
      ctx.canvas.height,
      Math.ceil(((box.y + box.height) * zoom.k + zoom.y) * scale),
    );
    const width = right - x;
    const height = low - y;
    if (width <= 0 || height <= 0) return;
    ctx.save();
    ctx.setTransform(1, 0, 0, 1, 0, 0);
    ctx.beginPath();
    ctx.rect(x, y, width, height);
    ctx.clip();
    ctx.drawImage(this.backdrop.canvas, x, y, width, height, x, y, width, height);
    this.toWorld(ctx);
    for (const frame of largeCluster ? near(own, renderFrame) : renderFrame.scene.nodes.values()) {
      const position = positions.get(frame.id);
      if (position && boxesOverlap(repaintBox(position, largeCluster), box))
        this.paintNode(frame, renderFrame);
    }
    ctx.restore();
  }
}

/** Returns the nodes that are close enough to `own` to need repainting along with it. Used for large clusters. */
function near(own: NodePosition, { plan, scene }: RenderFrame): NodeFrame[] {
  const within = (own.ring + 6) * 2;
  return nodesNear(plan.layout, own, within).flatMap(({ id }) => scene.nodes.get(id) ?? []);
}

/**
 * Returns whether two snapshots of a node look the same in the cached image. That image doesn't show timers or clocks.
 */
function looksSame(a: NodeFrame, b: NodeFrame): boolean {
  if (a.status !== b.status || a.annotation !== b.annotation) return false;
  if (a.slow > 0 !== b.slow > 0 || a.traitor !== b.traitor) return false;
  if (a.view === b.view) return true;
  const fingerprint = ({ view }: NodeFrame): string =>
    JSON.stringify([
      view.role,
      view.tone,
      view.shape,
      view.isLeader,
      view.badge,
      view.caption,
      view.cells.slice(-9),
      view.cells.length > 8,
    ]);
  return fingerprint(a) === fingerprint(b);
}

function layer(): { readonly canvas: HTMLCanvasElement; readonly ctx: DrawContext } {
  const canvas = document.createElement("canvas");
  return { canvas, ctx: drawContextOf(canvas) };
}

function drawContextOf(canvas: HTMLCanvasElement): DrawContext {
  const ctx = canvas.getContext("2d", { alpha: false });
  if (!ctx) throw new Error("This browser doesn’t support 2D canvas drawing.");
  return ctx;
}

function isRinged({ rings }: Scene, node: string): boolean {
  return rings === "all" || rings.includes(node);
}

function drawSceneNode(
  ctx: DrawContext,
  frame: NodeFrame,
  { plan, palette, scene }: RenderFrame,
): void {
  const position = plan.layout.positions.get(frame.id);
  if (!position) return;
  const inViolation = scene.highlighted.length > 0 && scene.highlighted.includes(frame.id);
  const own = isNodeHighlighted(scene.highlight, frame.id) ? palette : dimPalette(palette);
  if (plan.layout.largeCluster) return drawCompactNode(ctx, own, position, frame, inViolation);
  drawNode(ctx, own, position, frame, { inViolation, ringed: isRinged(scene, frame.id) });
}

const DOTS = 24;

function drawDots(ctx: DrawContext, palette: Palette, width: number, height: number): void {
  ctx.fillStyle = palette.dot;
  for (let y = DOTS / 2; y < height; y += DOTS)
    for (let x = DOTS / 2; x < width; x += DOTS) ctx.fillRect(x - 0.6, y - 0.6, 1.2, 1.2);
}

function drawDynamicLayer(ctx: DrawContext, renderFrame: RenderFrame): void {
  const { scene, plan, palette, marks, ghosts } = renderFrame;
  const { layout } = plan;
  const size = glyphSize(layout.r, marks.length);
  if (scene.pointed?.type === "node") drawHiddenLinks(ctx, renderFrame, scene.pointed.id);
  for (const target of [scene.pointed, scene.selected]) drawLinkHighlight(ctx, renderFrame, target);
  if (!layout.largeCluster) drawTimers(ctx, renderFrame);
  drawPulses(ctx, palette, layout, renderFrame.pulses, renderFrame.now);
  drawNodeHighlight(ctx, renderFrame, scene.pointed, false);
  drawNodeHighlight(ctx, renderFrame, scene.selected, true);
  const [highlighted, rest] = [true, false].map((wanted) =>
    marks.filter(({ from, to }) => isDirectionHighlighted(scene.highlight, from, to) === wanted),
  ) as [Mark[], Mark[]];
  drawMessages(ctx, dimPalette(palette), rest, size);
  drawMessages(ctx, palette, highlighted, size);
  drawGhosts(ctx, palette, ghosts, size);
  if (renderFrame.cutTarget) drawCutPreview(ctx, palette, layout.r, renderFrame.cutTarget);
  if (renderFrame.dragPreview) drawDragPreview(ctx, palette, layout.r, renderFrame.dragPreview);
  const tags = collectTags(renderFrame);
  if (tags.length > 0) {
    const taken = occupiedBoxes(ctx, renderFrame, size);
    drawTags(ctx, palette, tags, taken, layout, size);
  }
  if (renderFrame.stroke) drawStroke(ctx, palette, layout, renderFrame.stroke);
}

function drawTimers(ctx: DrawContext, { scene, plan, palette, time, steps }: RenderFrame): void {
  const { highlight, playing } = scene;
  const nodes = new Map([...scene.nodes].filter(([id]) => isRinged(scene, id)));
  const groups =
    highlight === null
      ? [{ colors: palette, nodes }]
      : [true, false].map((wanted) => ({
          colors: wanted ? palette : dimPalette(palette),
          nodes: new Map([...nodes].filter(([id]) => isNodeHighlighted(highlight, id) === wanted)),
        }));
  for (const { colors, nodes: own } of groups)
    drawRings(ctx, colors, plan.layout, own, time, steps === null ? null : 12, playing);
}

/** Returns the boxes that message labels should not cover. */
function occupiedBoxes(ctx: DrawContext, renderFrame: RenderFrame, size: number): Box[] {
  const { scene, plan, marks, ghosts, dragPreview, palette } = renderFrame;
  const taken: Box[] = [];
  const { r } = plan.layout;
  const altered = plan.shown.flatMap((path) => {
    const text = plan.states.get(path.pair.key)?.altered ?? null;
    return text === null ? [] : [{ path, text }];
  });
  for (const { path, text } of altered.length <= MAX_ALTERED_LABELS ? altered : [])
    taken.push(alteredLabel(ctx, palette, r, path, text).box);
  for (const position of plan.layout.largeCluster ? [] : plan.layout.positions.values()) {
    const view = scene.nodes.get(position.id)?.view;
    taken.push(
      occupiedBox(position, {
        cells: view?.cells.length ?? 0,
        caption: (view?.caption ?? "") !== "",
        isLeader: view?.isLeader === true,
      }),
    );
  }
  taken.push(...placeOutlineLabels(ctx, palette, plan.layout, scene.outlines));
  const square = (p: Point, half: number): Box => ({
    x: p.x - half,
    y: p.y - half,
    width: half * 2,
    height: half * 2,
  });
  if (plan.boundary?.label) taken.push(square(plan.boundary.label, plan.layout.r * 0.6));
  if (renderFrame.cutTarget)
    taken.push(square(cutPreviewPoint(renderFrame.cutTarget), Math.max(14, r * 0.5)));
  if (dragPreview) {
    taken.push(square(dragPreview.dragState.duplicateTarget, DUPLICATE_RADIUS));
    taken.push(square(dragPreview.intent.at, size * 2));
  }
  for (const mark of marks) taken.push(square(mark, size));
  for (const { mark } of ghosts) {
    taken.push(square(mark, size));
    taken.push(
      square({ x: mark.x + mark.dx * size * 2.3, y: mark.y + mark.dy * size * 2.3 }, size),
    );
  }
  return taken;
}

function drawLinkHighlight(
  ctx: DrawContext,
  { scene, plan, palette }: RenderFrame,
  target: Target | null,
): void {
  const path = pathOfTarget(plan, target);
  if (!path) return;
  ctx.beginPath();
  trace(ctx, path);
  ctx.globalAlpha = target === scene.selected ? 0.9 : 0.6;
  ctx.strokeStyle = scene.tool === "cut" ? palette.broken : palette.act;
  ctx.lineWidth = Math.max(2, plan.layout.r * 0.06);
  ctx.stroke();
  ctx.globalAlpha = 1;
}

/** Draws the hovered node's links when there are too many links to draw them all. */
function drawHiddenLinks(ctx: DrawContext, { plan, palette }: RenderFrame, id: string): void {
  if (plan.paths.listed.length <= MANY_LINKS) return;
  ctx.beginPath();
  for (const path of plan.paths.listed)
    if (path.pair.a === id || path.pair.b === id) trace(ctx, path);
  ctx.strokeStyle = palette.hairline;
  ctx.lineWidth = 1;
  ctx.stroke();
}

function drawNodeHighlight(
  ctx: DrawContext,
  { scene, plan, palette }: RenderFrame,
  target: Target | null,
  selected: boolean,
): void {
  const position = target?.type === "node" ? plan.layout.positions.get(target.id) : undefined;
  if (!position) return;
  drawHalo(ctx, position, scene.nodes.get(position.id));
  ctx.strokeStyle = selected ? palette.act : palette.ink3;
  ctx.lineWidth = selected ? Math.max(2, position.r * 0.06) : 1.25;
  ctx.stroke();
}

/**
 * Returns the text labels to draw. Hovered and selected items always get a label. Other messages get one only when
 * playback is slow or paused.
 */
function collectTags({
  scene,
  plan,
  marks,
  ghosts,
  dragPreview,
  cutTarget,
  time,
}: RenderFrame): Tag[] {
  if (dragPreview)
    return [{ ...dragPreview.intent.at, text: dragPreview.intent.label, required: true }];
  if (cutTarget) {
    const line = cutOrHeal(cutTarget, plan.states.get(cutTarget.path.pair.key), scene.overTcp);
    return [
      {
        ...cutPreviewPoint(cutTarget),
        text: cutPreviewText(cutTarget, line.split(" ")[0]!),
        required: true,
      },
    ];
  }
  const chosen = new Set<number>();
  for (const target of [scene.pointed, scene.selected])
    if (target?.type === "message") chosen.add(target.id);
  const readable = (!scene.playing || scene.speed <= 0.3) && marks.length <= 60;
  const isOnHighlightedLink = ({ from, to }: Mark) =>
    isDirectionHighlighted(scene.highlight, from, to);
  const tags = plan.layout.largeCluster
    ? []
    : queueTags(marks.filter(isOnHighlightedLink), scene.packets.values(), scene.network, time);
  for (const mark of marks) {
    const required = chosen.has(mark.id);
    if (required || (readable && !mark.inFlood && !isStalled(mark) && isOnHighlightedLink(mark)))
      tags.push({ x: mark.x, y: mark.y, text: mark.label, required });
  }
  const size = glyphSize(plan.layout.r, marks.length);
  for (const { mark, reason } of ghosts) {
    if (reason !== null && !chosen.has(mark.id)) continue;
    const text = reason === null ? mark.label : `${mark.label}: ${DROP_REASONS[reason] ?? reason}`;
    tags.push({
      x: mark.x + mark.dx * size * 2.3,
      y: mark.y + mark.dy * size * 2.3,
      text,
      required: chosen.has(mark.id),
    });
  }
  for (const target of [scene.pointed, scene.selected]) {
    const compactNode =
      plan.layout.largeCluster && target?.type === "node" ? scene.nodes.get(target.id) : undefined;
    const position = compactNode && plan.layout.positions.get(compactNode.id);
    if (position)
      tags.push({
        x: position.x,
        y: position.y,
        text: compactNodeLabel(compactNode),
        required: true,
      });
    const path = pathOfTarget(plan, target);
    if (!path) continue;
    const text = conditionsText(scene.network, path.pair.a, path.pair.b);
    if (text !== null && !tags.some((tag) => tag.text === text))
      tags.push({ ...pointOn(path, path.anchor), text, required: true });
  }
  return tags;
}

/** A short label for each reason that a message can be dropped. */
const DROP_REASONS: Readonly<Record<string, string>> = {
  lost: "lost",
  cut: "link cut",
  crashed: "recipient down",
  hand: "dropped by you",
  timeout: "connection timed out",
  reset: "connection ended",
};

function drawStroke(ctx: DrawContext, palette: Palette, layout: Layout, stroke: Stroke): void {
  const [first, ...rest] = stroke.points;
  if (!first) return;
  ctx.beginPath();
  for (const path of stroke.cuts) trace(ctx, path);
  for (const [from, to] of stroke.extensions) {
    ctx.moveTo(from.x, from.y);
    ctx.lineTo(to.x, to.y);
  }
  ctx.globalAlpha = 0.7;
  ctx.strokeStyle = palette.broken;
  ctx.lineWidth = 2;
  if (stroke.tool === "partition") ctx.setLineDash([3, 8]);
  ctx.stroke();
  ctx.setLineDash([]);
  ctx.globalAlpha = 1;
  ctx.beginPath();
  ctx.moveTo(first.x, first.y);
  for (const p of rest) ctx.lineTo(p.x, p.y);
  ctx.lineCap = "round";
  ctx.lineJoin = "round";
  ctx.strokeStyle = palette.broken;
  if (stroke.tool === "partition") {
    ctx.globalAlpha = 0.25;
    ctx.lineWidth = Math.max(9, layout.r * 0.42);
    ctx.stroke();
    ctx.globalAlpha = 1;
    ctx.setLineDash([9, 7]);
  }
  ctx.lineWidth = 2.2;
  ctx.stroke();
  ctx.setLineDash([]);
  ctx.lineCap = "butt";
}
