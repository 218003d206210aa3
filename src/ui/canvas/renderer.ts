/**
 * Renders the canvas in three layers. The backdrop (dots, links, and partition boundary) and the ground (the backdrop
 * plus the static parts of nodes) are cached offscreen. Each frame copies the ground and adds whatever moves. When a
 * node changes, only its own area is repainted.
 */
import type { NodeFrame } from "../../worker/messages/frame.ts";
import type { DrawContext } from "./draw-context.ts";
import type { Palette } from "./colors.ts";
import { boxesOverlap, type Box, type Point } from "./geometry.ts";
import { around, reach, solid, type Layout, type Spot } from "./layout.ts";
import { alteredPlate, conditionsText, drawLinks, FEW_ALTERED, trace } from "./links.ts";
import {
  drawGhosts,
  drawMessages,
  drawTags,
  glyphSize,
  type Ghost,
  type Mark,
  type Tag,
} from "./messages.ts";
import { drawMember, memberName } from "./compact-nodes.ts";
import { drawNode } from "./nodes.ts";
import { MANY_LINKS, pointOn, type LinkPath } from "./link-paths.ts";
import { drawFault } from "./partition.ts";
import type { CutTarget } from "./cut-target.ts";
import { faint, isLit, isPairLit, isWayLit } from "./highlight.ts";
import { drawArrows } from "./arrows.ts";
import { drawOutlines, namesOf } from "./outlines.ts";
import { cutOrHeal } from "./gesture-lines.ts";
import { TWICE } from "./grab.ts";
import { aimPoint, aimText, drawAim, drawGrab, type Grab } from "./drag-preview.ts";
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
  /** The links it would cut. */
  readonly cuts: readonly LinkPath[];
  /** The segments that extend the stroke to the edges of the canvas. */
  readonly onwards: readonly (readonly [Point, Point])[];
}

/** Everything needed to draw one frame. */
export interface Moment {
  readonly scene: Scene;
  readonly plan: Plan;
  readonly palette: Palette;
  readonly time: number;
  /** Wall time in ms. */
  readonly now: number;
  readonly marks: readonly Mark[];
  readonly ghosts: readonly Ghost[];
  readonly pulses: readonly Pulse[];
  readonly stroke: Stroke | null;
  /** The message being dragged. */
  readonly grab: Grab | null;
  /** The link or direction under the cut tool. */
  readonly aim: CutTarget | null;
  /**
   * With reduced motion, the number of steps in which messages advance. Otherwise null, and timer rings are also
   * smooth.
   */
  readonly steps: number | null;
}

export class Picture {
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
  private drawnAccused: readonly string[] = [];
  private drawnLight: Scene["light"] = null;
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
  forget(): void {
    this.stale = true;
  }

  draw(moment: Moment): void {
    this.refresh(moment);
    const { screen } = this;
    screen.setTransform(1, 0, 0, 1, 0, 0);
    screen.drawImage(this.ground.canvas, 0, 0);
    this.toWorld(screen);
    drawMoment(screen, moment);
    this.draws += 1;
    // Tests read this count to check that an idle canvas doesn't redraw.
    this.canvas.dataset["draws"] = String(this.draws);
  }

  /** Paints a whole frame into another context, at one unit per CSS pixel. This is used for SVG export. */
  paintWith(drawContext: DrawContext, moment: Moment): void {
    const { zoom } = this;
    const toWorld = (): void => drawContext.setTransform(zoom.k, 0, 0, zoom.k, zoom.x, zoom.y);
    drawContext.fillStyle = moment.palette.surface;
    drawContext.fillRect(0, 0, this.width, this.height);
    toWorld();
    this.drawBackdrop(drawContext, moment);
    for (const frame of moment.scene.nodes.values()) drawNodeOf(drawContext, frame, moment);
    drawMoment(drawContext, moment);
  }

  private toWorld(ctx: DrawContext): void {
    const { scale, zoom } = this;
    ctx.setTransform(scale * zoom.k, 0, 0, scale * zoom.k, scale * zoom.x, scale * zoom.y);
  }

  private refresh(moment: Moment): void {
    const { scene, plan, palette } = moment;
    const before = this.drawnPlan;
    const everything =
      this.stale ||
      before === null ||
      this.drawnPalette !== palette ||
      this.drawnLight !== scene.light ||
      this.drawnOutlines !== scene.outlines ||
      this.drawnRings !== scene.rings ||
      this.drawnArrows !== scene.arrows ||
      before.layout !== plan.layout ||
      before.states !== plan.states ||
      before.fault !== plan.fault ||
      before.shown !== plan.shown;
    if (everything) {
      this.paintBackdrop(moment);
      this.ground.ctx.setTransform(1, 0, 0, 1, 0, 0);
      this.ground.ctx.drawImage(this.backdrop.canvas, 0, 0);
      this.toWorld(this.ground.ctx);
      for (const frame of scene.nodes.values()) this.paintNode(frame, moment);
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
      if (this.drawnAccused !== scene.highlighted)
        for (const id of [...this.drawnAccused, ...scene.highlighted])
          if (this.drawnAccused.includes(id) !== scene.highlighted.includes(id)) changed.push(id);
      for (const id of changed) this.repaint(id, moment);
      for (const id of this.drawnNodes.keys()) if (!scene.nodes.has(id)) this.drawnNodes.delete(id);
    }
    for (const frame of scene.nodes.values()) this.drawnNodes.set(frame.id, frame);
    this.drawnAccused = scene.highlighted;
    this.drawnLight = scene.light;
    this.drawnOutlines = scene.outlines;
    this.drawnRings = scene.rings;
    this.drawnArrows = scene.arrows;
    this.drawnPlan = plan;
    this.drawnPalette = palette;
    this.stale = false;
  }

  private paintBackdrop(moment: Moment): void {
    const { ctx } = this.backdrop;
    ctx.setTransform(1, 0, 0, 1, 0, 0);
    ctx.fillStyle = moment.palette.surface;
    ctx.fillRect(0, 0, ctx.canvas.width, ctx.canvas.height);
    this.toWorld(ctx);
    this.drawBackdrop(ctx, moment);
  }

  private drawBackdrop(ctx: DrawContext, { plan, palette, scene }: Moment): void {
    drawDots(ctx, palette, this.width, this.height);
    const stalled = scene.network.stalls?.partition ?? false;
    if (plan.fault) drawFault(ctx, palette, plan.layout, { ...plan.fault, word: null }, stalled);
    const { light, outlines } = scene;
    const lit = plan.shown.filter(({ pair }) => isPairLit(light, pair.a, pair.b));
    if (light !== null) {
      const rest = plan.shown.filter((path) => !lit.includes(path));
      drawLinks(ctx, faint(palette), plan.layout.r, rest, plan.states);
    }
    drawLinks(ctx, palette, plan.layout.r, lit, plan.states);
    drawArrows(ctx, palette, plan.layout, scene);
    drawOutlines(ctx, palette, plan.layout, outlines);
    if (plan.fault)
      drawFault(ctx, palette, plan.layout, { lines: [], word: plan.fault.word }, stalled);
  }

  private paintNode(frame: NodeFrame, moment: Moment): void {
    drawNodeOf(this.ground.ctx, frame, moment);
  }

  /** Repaints one node's area of the ground layer: first the backdrop, and then every node that overlaps the area. */
  private repaint(id: string, moment: Moment): void {
    const { crowd, spots } = moment.plan.layout;
    const own = spots.get(id);
    if (!own) return;
    const box = reach(own, crowd);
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
    for (const frame of crowd ? near(own, moment) : moment.scene.nodes.values()) {
      const spot = spots.get(frame.id);
      if (spot && boxesOverlap(reach(spot, crowd), box)) this.paintNode(frame, moment);
    }
    ctx.restore();
  }
}

/** Returns the nodes of a large cluster that might overlap a node's repaint area. */
function near(own: Spot, { plan, scene }: Moment): NodeFrame[] {
  const within = (own.ring + 6) * 2;
  return around(plan.layout, own, within).flatMap(({ id }) => scene.nodes.get(id) ?? []);
}

/** Returns whether two frames of a node have the same static appearance. Timers and clocks change without a repaint. */
function looksSame(a: NodeFrame, b: NodeFrame): boolean {
  if (a.status !== b.status || a.annotation !== b.annotation) return false;
  if (a.slow > 0 !== b.slow > 0 || a.traitor !== b.traitor) return false;
  if (a.view === b.view) return true;
  const print = ({ view }: NodeFrame): string =>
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
  return print(a) === print(b);
}

function layer(): { readonly canvas: HTMLCanvasElement; readonly ctx: DrawContext } {
  const canvas = document.createElement("canvas");
  return { canvas, ctx: drawContextOf(canvas) };
}

function drawContextOf(canvas: HTMLCanvasElement): DrawContext {
  const ctx = canvas.getContext("2d", { alpha: false });
  if (!ctx) throw new Error("this browser cannot draw on a canvas");
  return ctx;
}

function isRinged({ rings }: Scene, node: string): boolean {
  return rings === "all" || rings.includes(node);
}

function drawNodeOf(ctx: DrawContext, frame: NodeFrame, { plan, palette, scene }: Moment): void {
  const spot = plan.layout.spots.get(frame.id);
  if (!spot) return;
  const accused = scene.highlighted.length > 0 && scene.highlighted.includes(frame.id);
  const own = isLit(scene.light, frame.id) ? palette : faint(palette);
  if (plan.layout.crowd) return drawMember(ctx, own, spot, frame, accused);
  drawNode(ctx, own, spot, frame, { accused, ringed: isRinged(scene, frame.id) });
}

const DOTS = 24;

function drawDots(ctx: DrawContext, palette: Palette, width: number, height: number): void {
  ctx.fillStyle = palette.dot;
  for (let y = DOTS / 2; y < height; y += DOTS)
    for (let x = DOTS / 2; x < width; x += DOTS) ctx.fillRect(x - 0.6, y - 0.6, 1.2, 1.2);
}

function drawMoment(ctx: DrawContext, moment: Moment): void {
  const { scene, plan, palette, marks, ghosts } = moment;
  const { layout } = plan;
  const size = glyphSize(layout.r, marks.length);
  if (scene.pointed?.type === "node") drawHiddenLinks(ctx, moment, scene.pointed.id);
  for (const target of [scene.pointed, scene.selected]) drawLitLink(ctx, moment, target);
  if (!layout.crowd) drawTimers(ctx, moment);
  drawPulses(ctx, palette, layout, moment.pulses, moment.now);
  drawLitNode(ctx, moment, scene.pointed, false);
  drawLitNode(ctx, moment, scene.selected, true);
  const [lit, rest] = [true, false].map((so) =>
    marks.filter(({ from, to }) => isWayLit(scene.light, from, to) === so),
  ) as [Mark[], Mark[]];
  drawMessages(ctx, faint(palette), rest, size);
  drawMessages(ctx, palette, lit, size);
  drawGhosts(ctx, palette, ghosts, size);
  if (moment.aim) drawAim(ctx, palette, layout.r, moment.aim);
  if (moment.grab) drawGrab(ctx, palette, layout.r, moment.grab);
  const tags = tagsOf(moment);
  if (tags.length > 0) {
    const taken = takenBy(ctx, moment, size);
    drawTags(ctx, palette, tags, taken, layout, size);
  }
  if (moment.stroke) drawStroke(ctx, palette, layout, moment.stroke);
}

function drawTimers(ctx: DrawContext, { scene, plan, palette, time, steps }: Moment): void {
  const { light, playing } = scene;
  const nodes = new Map([...scene.nodes].filter(([id]) => isRinged(scene, id)));
  const groups =
    light === null
      ? [{ colors: palette, nodes }]
      : [true, false].map((so) => ({
          colors: so ? palette : faint(palette),
          nodes: new Map([...nodes].filter(([id]) => isLit(light, id) === so)),
        }));
  for (const { colors, nodes: own } of groups)
    drawRings(ctx, colors, plan.layout, own, time, steps === null ? null : 12, playing);
}

/** Returns the boxes that message labels should not cover. */
function takenBy(ctx: DrawContext, moment: Moment, size: number): Box[] {
  const { scene, plan, marks, ghosts, grab, palette } = moment;
  const taken: Box[] = [];
  const { r } = plan.layout;
  const altered = plan.shown.flatMap((path) => {
    const text = plan.states.get(path.pair.key)?.altered ?? null;
    return text === null ? [] : [{ path, text }];
  });
  for (const { path, text } of altered.length <= FEW_ALTERED ? altered : [])
    taken.push(alteredPlate(ctx, palette, r, path, text).box);
  for (const spot of plan.layout.crowd ? [] : plan.layout.spots.values()) {
    const view = scene.nodes.get(spot.id)?.view;
    taken.push(
      solid(spot, {
        cells: view?.cells.length ?? 0,
        caption: (view?.caption ?? "") !== "",
        isLeader: view?.isLeader === true,
      }),
    );
  }
  taken.push(...namesOf(ctx, palette, plan.layout, scene.outlines));
  const square = (p: Point, half: number): Box => ({
    x: p.x - half,
    y: p.y - half,
    width: half * 2,
    height: half * 2,
  });
  if (plan.fault?.word) taken.push(square(plan.fault.word, plan.layout.r * 0.6));
  if (moment.aim) taken.push(square(aimPoint(moment.aim), Math.max(14, r * 0.5)));
  if (grab) {
    taken.push(square(grab.dragState.twice, TWICE));
    taken.push(square(grab.intent.at, size * 2));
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

function drawLitLink(
  ctx: DrawContext,
  { scene, plan, palette }: Moment,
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
function drawHiddenLinks(ctx: DrawContext, { plan, palette }: Moment, id: string): void {
  if (plan.paths.listed.length <= MANY_LINKS) return;
  ctx.beginPath();
  for (const path of plan.paths.listed)
    if (path.pair.a === id || path.pair.b === id) trace(ctx, path);
  ctx.strokeStyle = palette.hairline;
  ctx.lineWidth = 1;
  ctx.stroke();
}

function drawLitNode(
  ctx: DrawContext,
  { scene, plan, palette }: Moment,
  target: Target | null,
  selected: boolean,
): void {
  const spot = target?.type === "node" ? plan.layout.spots.get(target.id) : undefined;
  if (!spot) return;
  drawHalo(ctx, spot, scene.nodes.get(spot.id));
  ctx.strokeStyle = selected ? palette.act : palette.ink3;
  ctx.lineWidth = selected ? Math.max(2, spot.r * 0.06) : 1.25;
  ctx.stroke();
}

/**
 * Returns the labels to draw. Hovered and selected items always get one, and messages do when playback is slow or
 * paused.
 */
function tagsOf({ scene, plan, marks, ghosts, grab, aim, time }: Moment): Tag[] {
  if (grab) return [{ ...grab.intent.at, text: grab.intent.label, must: true }];
  if (aim) {
    const line = cutOrHeal(aim, plan.states.get(aim.path.pair.key), scene.overTcp);
    return [{ ...aimPoint(aim), text: aimText(aim, line.split(" ")[0]!), must: true }];
  }
  const chosen = new Set<number>();
  for (const target of [scene.pointed, scene.selected])
    if (target?.type === "message") chosen.add(target.id);
  const readable = (!scene.playing || scene.speed <= 0.3) && marks.length <= 60;
  const isLitWay = ({ from, to }: Mark) => isWayLit(scene.light, from, to);
  const tags = plan.layout.crowd
    ? []
    : queueTags(marks.filter(isLitWay), scene.packets.values(), scene.network, time);
  for (const mark of marks) {
    const must = chosen.has(mark.id);
    if (must || (readable && !mark.inFlood && !isStalled(mark) && isLitWay(mark)))
      tags.push({ x: mark.x, y: mark.y, text: mark.label, must });
  }
  const size = glyphSize(plan.layout.r, marks.length);
  for (const { mark, reason } of ghosts) {
    if (reason !== null && !chosen.has(mark.id)) continue;
    const text = reason === null ? mark.label : `${mark.label}: ${DEATHS[reason] ?? reason}`;
    tags.push({
      x: mark.x + mark.dx * size * 2.3,
      y: mark.y + mark.dy * size * 2.3,
      text,
      must: chosen.has(mark.id),
    });
  }
  for (const target of [scene.pointed, scene.selected]) {
    const disc =
      plan.layout.crowd && target?.type === "node" ? scene.nodes.get(target.id) : undefined;
    const spot = disc && plan.layout.spots.get(disc.id);
    if (spot) tags.push({ x: spot.x, y: spot.y, text: memberName(disc), must: true });
    const path = pathOfTarget(plan, target);
    if (!path) continue;
    const text = conditionsText(scene.network, path.pair.a, path.pair.b);
    if (text !== null && !tags.some((tag) => tag.text === text))
      tags.push({ ...pointOn(path, path.anchor), text, must: true });
  }
  return tags;
}

/** A short label for each reason that a message can be dropped. */
const DEATHS: Readonly<Record<string, string>> = {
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
  for (const [from, to] of stroke.onwards) {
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
