/**
 * Runs the canvas's draw loop, which draws only when something has changed. Between simulation updates, it estimates
 * the current time to keep the animation smooth.
 */
import { timer, type Timer } from "d3";
import { readPalette, toneOf, type Palette } from "./colors.ts";
import { differs } from "./differs.ts";
import { distanceToBox, type Point } from "./geometry.ts";
import { DropAnimations, ghostFingerprint } from "./ghosts.ts";
import { loadMissingParts } from "./kit/lazy-parts.ts";
import { glyphSize, positionMessages, type Ghost, type Mark } from "./messages.ts";
import type { Sign } from "./kit/pen.ts";
import { forgetTextWidths } from "./kit/text-widths.ts";
import { Renderer, type RenderFrame, type Zoom } from "./renderer.ts";
import type { Plan } from "./plan.ts";
import { PULSE, shouldPulse, type Pulse } from "./rings.ts";
import type { Scene, Taps } from "./scene.ts";
import { pixelRatio } from "./pixel-ratio.ts";

/** How far the animation may run ahead of the last simulation update during playback, in wall-clock ms. */
const MAX_EXTRAPOLATION = 60;
/** The same limit while playback is lagging, when the updates are farther apart. */
const SLOW_MAX_EXTRAPOLATION = 120;
/**
 * Settings for reduced motion. A message crosses its link in `messages` jumps, and frames are drawn at least `pause`
 * milliseconds apart.
 */
const STEPS = { messages: 6, pause: 200 };
/** The maximum number of nodes that pulse at once to show a state change. A large cluster has too many to animate. */
const MAX_PULSES = 60;
/**
 * How long to wait after the animation stops before redrawing at full resolution, in wall-clock ms. The delay lets the
 * page respond first to the click that paused the simulation.
 */
const SHARPEN_DELAY = 250;

export class Painter {
  readonly canvas = document.createElement("canvas");
  private readonly renderer = new Renderer(this.canvas);
  private scene: Scene | null = null;
  private plan: Plan | null = null;
  private palette: Palette | null = null;
  private width = 0;
  private height = 0;

  private ticking: Timer | null = null;
  private beforeFrame: (() => void) | null = null;
  private missingParts = 0;
  private dirty = false;
  private updated = 0;
  private drawnAt = 0;
  private drawnTime = -1;
  private drawnPulses = 0;
  private drawnGhosts = "";
  private marks: readonly Mark[] = [];
  private ghosts: Ghost[] = [];
  private pulses: Pulse[] = [];
  /** Whether playback has ever lagged. This stays set, because a lower resolution may be what ended the lag. */
  private slow = false;
  /** When the canvas last animated, in wall-clock ms. */
  private movedAt = -Infinity;
  private sharpenDue: ReturnType<typeof setTimeout> | undefined;
  private readonly dropAnimations = new DropAnimations();
  /** The inputs of the most recently drawn frame. */
  private shown: RenderFrame | null = null;

  /**
   * @param previews Returns the previews for the user's current gesture.
   * @param taps Stops the loop while the page responds to a tap.
   */
  constructor(
    private readonly root: HTMLElement,
    private readonly previews: () => Pick<RenderFrame, "stroke" | "dragPreview" | "cutTarget">,
    private readonly taps: Taps,
  ) {}

  /** The positions of the messages in the last drawn frame, including those that are fading out. */
  get hitPoints(): readonly Mark[] {
    return [...this.marks, ...this.ghosts.map((one) => one.mark)];
  }

  /** Accepts the next scene. Returns whether it looks different from the previous one. */
  update(scene: Scene): boolean {
    const before = this.scene;
    this.scene = scene;
    this.updated = performance.now();
    if (!this.palette || before?.dark !== scene.dark)
      this.palette = readPalette(this.root, scene.dark);
    if (
      before?.manifest !== scene.manifest ||
      before.isHidden !== scene.isHidden ||
      before.isStep !== scene.isStep ||
      before.pointed?.type !== scene.pointed?.type ||
      before.faceOf !== scene.faceOf ||
      before.trails !== scene.trails ||
      before.outlines.length !== scene.outlines.length ||
      before.hashRing?.keys.length !== scene.hashRing?.keys.length
    )
      for (const part of loadMissingParts(scene)) void this.awaitPart(part);
    // A hidden scene isn't drawn, so the canvas is out of date until the next visible scene has been drawn.
    if (scene.isHidden) this.canvas.style.opacity = "0";
    else if (before) this.addPulses(before, scene);
    this.dropAnimations.notice(scene.dropped, this.updated);
    const changed = before === null || differs(before, scene);
    if (changed) this.dirty = true;
    return changed;
  }

  /** Sets the geometry of the nodes and links (`plan`) and the size of the canvas, in CSS pixels. */
  setPlan(plan: Plan, width: number, height: number): void {
    if (plan.decor !== this.plan?.decor) this.dirty = true;
    this.plan = plan;
    this.width = width;
    this.height = height;
    if (this.dirty || this.isAnimating()) this.startLoop();
  }

  /** Draws synchronously. A resized canvas is blank until it's drawn again. */
  drawNow(): void {
    this.draw(performance.now());
  }

  /** Calls `prepare` once, in the next frame and before anything is drawn in it. */
  beforeNextFrame(prepare: () => void): void {
    this.beforeFrame = prepare;
    this.startLoop();
  }

  /** Schedules a redraw even though the scene hasn't changed. */
  redraw(): void {
    this.dirty = true;
    this.startLoop();
  }

  /** Discards the cached layers and redraws everything, for example after a font loads. */
  repaint(): void {
    forgetTextWidths();
    this.renderer.invalidate();
    this.redraw();
  }

  zoomTo(zoom: Zoom): void {
    this.renderer.zoomTo(zoom);
    this.redraw();
  }

  /** Recomputes the message positions used for hit testing if the latest scene hasn't been drawn yet. */
  catchUp(): void {
    const { scene, plan } = this;
    if (this.dirty && scene && plan) this.marks = this.marksAt(scene.time);
  }

  /** Returns the messages' positions and pills at a time in simulated µs. */
  marksAt(time: number): Mark[] {
    const { scene, plan, palette } = this;
    if (!scene || !plan || !palette) return [];
    return this.renderer.withPills(this.positionsAt(time), {
      scene,
      plan,
      palette,
      time,
      ghosts: this.dropAnimations.ghosts(scene, plan, performance.now()),
    });
  }

  private positionsAt(time: number): Mark[] {
    const { scene, plan } = this;
    if (!scene || !plan) return [];
    const { layout, paths } = plan;
    const steps = scene.reducedMotion ? STEPS.messages : null;
    const size = glyphSize(layout.r, scene.packets.size);
    return positionMessages(scene.packets.values(), paths, time, layout.r, size, steps);
  }

  /** Returns the part with a tooltip at a point, or null if there is none. */
  signAt(at: Point): Sign | null {
    const signs = [...this.renderer.nodes.signs(), ...this.renderer.figures.signs];
    return signs.find((sign) => distanceToBox(at, sign) <= 1) ?? null;
  }

  async svg(): Promise<string> {
    const { Context } = await import("svgcanvas");
    const drawContext = new Context(this.width, this.height);
    if (this.shown) this.renderer.paintWith(drawContext, { ...this.shown, isExported: true });
    return drawContext.getSerializedSvg();
  }

  destroy(): void {
    clearTimeout(this.sharpenDue);
    this.scene = null;
    this.stopLoop();
  }

  /** Repaints once a part of the kit has arrived. Until then, an attribute tells tests and handouts to wait. */
  private async awaitPart(part: Promise<void>): Promise<void> {
    this.missingParts++;
    this.root.toggleAttribute("data-loading-figure", true);
    await part;
    this.repaint();
    this.root.toggleAttribute("data-loading-figure", --this.missingParts > 0);
  }

  private addPulses(before: Scene, scene: Scene): void {
    const step = scene.time - before.time;
    // Skip the pulse animation if the nodes changed only because the user jumped to another time.
    if (scene.reducedMotion || step <= 0 || step > 2_000_000 || before.nodes === scene.nodes)
      return;
    for (const [id, frame] of scene.nodes) {
      const was = before.nodes.get(id);
      if (was && was !== frame && shouldPulse(was, frame))
        if (this.pulses.length < MAX_PULSES)
          this.pulses.push({ node: id, tone: toneOf(frame), began: this.updated });
    }
  }

  /**
   * Returns the simulated time to draw, in µs. During playback, this runs slightly ahead of the last simulation update
   * to keep the motion smooth. Small backward jumps are suppressed.
   */
  private timeAt(now: number, scene: Scene): number {
    if (!scene.playing) return scene.time;
    const limit = scene.lagging ? SLOW_MAX_EXTRAPOLATION : MAX_EXTRAPOLATION;
    const maxAhead = limit * 1_000 * scene.speed;
    const time = scene.time + Math.min(now - this.updated, limit) * 1_000 * scene.speed;
    return this.drawnTime > time && this.drawnTime - time <= maxAhead ? this.drawnTime : time;
  }

  /** Returns whether the passage of time alone changes the drawing. */
  private isAnimating(): boolean {
    const { scene } = this;
    if (!scene) return false;
    if (this.plan?.decor?.isMoving && !scene.reducedMotion) return true;
    for (const packet of scene.packets.values()) if (packet.waits === null) return true;
    // A stalled link shows a countdown to its next retransmission.
    if (scene.network.stalls?.stuck.length) return true;
    return this.renderer.nodes.isMoving(scene);
  }

  private startLoop(): void {
    this.ticking ??= timer(() => this.tick());
  }

  private tick(): void {
    const { scene, beforeFrame } = this;
    this.beforeFrame = null;
    beforeFrame?.();
    if (!scene || scene.isHidden || !this.plan) return this.stopLoop();
    if (this.taps.answering) {
      this.stopLoop();
      return this.taps.after(() => this.startLoop());
    }
    const now = performance.now();
    this.pulses = this.pulses.filter((pulse) => now - pulse.began < PULSE);
    const ghosts = this.dropAnimations.ghosts(scene, this.plan, now);
    const moving = this.isAnimating();
    const changed =
      (moving && this.timeAt(now, scene) !== this.drawnTime) ||
      this.pulses.length > 0 ||
      this.drawnPulses > 0 ||
      ghostFingerprint(ghosts) !== this.drawnGhosts;
    const early = scene.reducedMotion && now - this.drawnAt < STEPS.pause;
    const pixels = this.canvas.width;
    if (this.dirty || (changed && !early)) this.draw(now);
    // After a resize, Chromium makes an extra copy of the canvas in the next frame that changes anything. Draw that frame
    // now, so that the copy doesn't delay the response to the user's next tap.
    if (this.canvas.width !== pixels) this.dirty = true;
    const more =
      this.dirty ||
      (scene.playing && this.isAnimating()) ||
      this.pulses.length > 0 ||
      ghosts.some((ghost) => ghost.fading) ||
      (changed && early);
    if (!more) this.stopLoop();
  }

  private stopLoop(): void {
    this.ticking?.stop();
    this.ticking = null;
  }

  private scaleAt(now: number, { playing, reducedMotion, lagging }: Scene): number {
    const screen = window.devicePixelRatio || 1;
    if (lagging) this.slow = true;
    if (playing && !reducedMotion) this.movedAt = now;
    const scale = pixelRatio(screen, this.slow && now - this.movedAt < SHARPEN_DELAY);
    clearTimeout(this.sharpenDue);
    if (!playing && scale < pixelRatio(screen, false))
      this.sharpenDue = setTimeout(() => this.redraw(), SHARPEN_DELAY);
    return scale;
  }

  private draw(now: number): void {
    const { scene, plan, palette } = this;
    if (!scene || scene.isHidden || !plan || !palette) return;
    this.canvas.style.opacity = "";
    const steps = scene.reducedMotion ? STEPS.messages : null;
    const time = this.timeAt(now, scene);
    this.ghosts = this.dropAnimations.ghosts(scene, plan, now);
    this.renderer.resize(this.width, this.height, this.scaleAt(now, scene));
    this.shown = this.renderer.draw({
      scene,
      plan,
      palette,
      time,
      now,
      marks: this.positionsAt(time),
      ghosts: this.ghosts,
      pulses: this.pulses,
      ...this.previews(),
      steps,
    });
    this.marks = this.shown.marks;
    this.drawnTime = time;
    this.drawnAt = now;
    this.drawnPulses = this.pulses.length;
    this.drawnGhosts = ghostFingerprint(this.ghosts);
    this.dirty = false;
  }
}
