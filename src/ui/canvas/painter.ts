/** Draws the stage, and only when something has changed: what moves carries time on a little between two frames of the run. */
import { timer, type Timer } from "d3";
import { readPalette, type Palette } from "./colors.ts";
import { differs } from "./differs.ts";
import type { Point } from "./geometry.ts";
import { DropAnimations, fingerprintOf } from "./ghosts.ts";
import { glyphSize, marksOf, type Ghost, type Mark } from "./messages.ts";
import { toneOf } from "./nodes.ts";
import { Picture, type Moment, type Zoom } from "./renderer.ts";
import type { Plan } from "./plan.ts";
import { left, PULSE, ringOf, shouldPulse, type Pulse } from "./rings.ts";
import type { Scene } from "./scene.ts";
import { Sharpness } from "./pixel-ratio.ts";
import { signAt, type Sign } from "./signs.ts";

/** Between two updates of a running scene time is carried on, but no further than this, in ms of wall time. */
const AHEAD = 60;
/** With reduced motion the picture advances in steps. */
const STEPS = { messages: 6, pause: 200 };
/** So many nodes turn at once in a crowd that not each can be pointed out. */
const MAX_PULSES = 60;
/** A picture that was drawn coarsely is drawn sharp so long after it has stopped, in ms: the press that stopped it is answered first. */
const SHARPENS = 250;

export class Painter {
  readonly canvas = document.createElement("canvas");
  private readonly picture = new Picture(this.canvas);
  private scene: Scene | null = null;
  private plan: Plan | null = null;
  private palette: Palette | null = null;
  private width = 0;
  private height = 0;

  private ticking: Timer | null = null;
  private dirty = false;
  private updated = 0;
  private drawnAt = 0;
  private drawnTime = -1;
  private drawnPulses = 0;
  private drawnGhosts = "";
  private marks: Mark[] = [];
  private ghosts: Ghost[] = [];
  private pulses: Pulse[] = [];
  private readonly sharpness = new Sharpness();
  /** When the picture last moved, in wall ms. */
  private movedAt = -Infinity;
  private sharpenDue: ReturnType<typeof setTimeout> | undefined;
  private readonly deaths = new DropAnimations();
  /** What the last drawn frame shows. */
  private shown: Moment | null = null;

  /** @param hand what of a hand is to be seen now. @param waits whether this frame of the display belongs to something else. */
  constructor(
    private readonly root: HTMLElement,
    private readonly hand: () => Pick<Moment, "stroke" | "grab" | "aim">,
    private readonly waits: () => boolean,
  ) {}

  /** The messages, dying ones too, where the last drawn frame has them. */
  get hitPoints(): readonly Mark[] {
    return [...this.marks, ...this.ghosts.map((one) => one.mark)];
  }

  /** Takes in the next scene. Answers whether it looks otherwise than the one before. */
  update(scene: Scene): boolean {
    const before = this.scene;
    this.scene = scene;
    this.updated = performance.now();
    if (!this.palette || before?.dark !== scene.dark)
      this.palette = readPalette(this.root, scene.dark);
    if (before) this.noticeTurns(before, scene);
    this.deaths.notice(scene.dropped, this.updated);
    const changed = before === null || differs(before, scene);
    if (changed) this.dirty = true;
    return changed;
  }

  /** Where everything stands, on a stage of this size. */
  lay(plan: Plan, width: number, height: number): void {
    this.plan = plan;
    this.width = width;
    this.height = height;
    if (this.dirty || this.moves()) this.wake();
  }

  /** At once: a canvas that has changed its size is empty until it is drawn. */
  drawNow(): void {
    this.draw(performance.now());
  }

  /** Draws again although the scene is the same. */
  redraw(): void {
    this.dirty = true;
    this.wake();
  }

  /** Draws everything again, as when a font arrives. */
  repaint(): void {
    this.picture.forget();
    this.redraw();
  }

  zoomTo(zoom: Zoom): void {
    this.picture.zoomTo(zoom);
    this.redraw();
  }

  /** Messages stand where they are now, also where the picture is a frame behind. */
  catchUp(): void {
    const { scene, plan } = this;
    if (this.dirty && scene && plan) this.marks = this.marksAt(scene.time);
  }

  /** Where messages stand at a time. */
  marksAt(time: number): Mark[] {
    const { scene, plan } = this;
    if (!scene || !plan) return [];
    const { layout, paths } = plan;
    const steps = scene.reducedMotion ? STEPS.messages : null;
    const size = glyphSize(layout.r, scene.packets.size);
    return marksOf(scene.packets.values(), paths, time, layout.r, size, steps);
  }

  /** The small sign at a place: a cell, a badge. */
  signAt(at: Point): Sign | null {
    const { scene, plan, palette } = this;
    if (!scene || !plan || !palette) return null;
    return signAt(at, this.picture.screen, palette, plan.layout, scene.nodes);
  }

  async svg(): Promise<string> {
    const { Context } = await import("svgcanvas");
    const drawContext = new Context(this.width, this.height);
    if (this.shown) this.picture.paintWith(drawContext, this.shown);
    return drawContext.getSerializedSvg();
  }

  destroy(): void {
    clearTimeout(this.sharpenDue);
    this.rest();
  }

  private noticeTurns(before: Scene, scene: Scene): void {
    const step = scene.time - before.time;
    // A jump to another moment is not a turn of events.
    if (scene.reducedMotion || step <= 0 || step > 2_000_000 || before.nodes === scene.nodes)
      return;
    for (const [id, frame] of scene.nodes) {
      const was = before.nodes.get(id);
      if (was && was !== frame && shouldPulse(was, frame))
        if (this.pulses.length < MAX_PULSES)
          this.pulses.push({ node: id, tone: toneOf(frame), began: this.updated });
    }
  }

  /** The simulated time to show: the scene's, carried on a little while it runs, never backwards. */
  private timeAt(now: number, scene: Scene): number {
    if (!scene.playing) return scene.time;
    const most = AHEAD * 1_000 * scene.speed;
    const time = scene.time + Math.min(now - this.updated, AHEAD) * 1_000 * scene.speed;
    return this.drawnTime > time && this.drawnTime - time <= most ? this.drawnTime : time;
  }

  /** Whether time alone changes the picture. */
  private moves(): boolean {
    const { scene } = this;
    if (!scene) return false;
    for (const packet of scene.packets.values()) if (packet.waits === null) return true;
    // The time to a retransmission is counted down.
    if (scene.network.stalls?.stuck.length) return true;
    // A crowd's timers have no rings.
    if (this.plan?.layout.crowd) return false;
    for (const frame of scene.nodes.values()) {
      const ring = ringOf(frame);
      if (ring && left(ring, scene.time) > 0) return true;
    }
    return false;
  }

  private wake(): void {
    this.ticking ??= timer(() => this.tick());
  }

  private tick(): void {
    const { scene } = this;
    if (!scene || !this.plan) return this.rest();
    if (this.waits()) return;
    const now = performance.now();
    this.pulses = this.pulses.filter((pulse) => now - pulse.began < PULSE);
    const ghosts = this.deaths.ghosts(scene, this.plan, now);
    const moving = this.moves();
    const changed =
      (moving && this.timeAt(now, scene) !== this.drawnTime) ||
      this.pulses.length > 0 ||
      this.drawnPulses > 0 ||
      fingerprintOf(ghosts) !== this.drawnGhosts;
    const early = scene.reducedMotion && now - this.drawnAt < STEPS.pause;
    const pixels = this.canvas.width;
    if (this.dirty || (changed && !early)) this.draw(now);
    const more =
      // Chromium copies a resized canvas once more in the next frame. Let that be now, and not the frame that answers the next tap.
      this.canvas.width !== pixels ||
      (scene.playing && moving) ||
      this.pulses.length > 0 ||
      ghosts.some((ghost) => ghost.fading) ||
      (changed && early);
    if (!more) this.rest();
  }

  private rest(): void {
    this.ticking?.stop();
    this.ticking = null;
  }

  private scaleAt(now: number, { playing, reducedMotion }: Scene): number {
    const { sharpness } = this;
    const screen = window.devicePixelRatio || 1;
    if (playing && !reducedMotion) {
      sharpness.count(now);
      this.movedAt = now;
    }
    const scale = sharpness.scale(screen, now - this.movedAt < SHARPENS);
    clearTimeout(this.sharpenDue);
    if (!playing && scale < sharpness.scale(screen, false))
      this.sharpenDue = setTimeout(() => this.redraw(), SHARPENS);
    return scale;
  }

  private draw(now: number): void {
    const { scene, plan, palette } = this;
    if (!scene || !plan || !palette) return;
    const steps = scene.reducedMotion ? STEPS.messages : null;
    const time = this.timeAt(now, scene);
    this.marks = this.marksAt(time);
    this.ghosts = this.deaths.ghosts(scene, plan, now);
    this.picture.resize(this.width, this.height, this.scaleAt(now, scene));
    this.shown = {
      scene,
      plan,
      palette,
      time,
      now,
      marks: this.marks,
      ghosts: this.ghosts,
      pulses: this.pulses,
      ...this.hand(),
      steps,
    };
    this.picture.draw(this.shown);
    this.drawnTime = time;
    this.drawnAt = now;
    this.drawnPulses = this.pulses.length;
    this.drawnGhosts = fingerprintOf(this.ghosts);
    this.dirty = false;
  }
}
