/**
 * The space-time diagram of a run (Lamport 1978). `mountSpacetime(element, handlers)` adds it to an element,
 * `update(scene)` shows a scene, and `destroy()` removes it. It redraws only when something has changed.
 */
import { readPalette, type Palette } from "../colors.ts";
import type { Point } from "../geometry.ts";
import { sameTarget } from "../hits.ts";
import type { Target } from "../scene.ts";
import type { Cone } from "../../../worker/messages/happened-before.ts";
import { TraceIndex } from "./trace-index.ts";
import { listen } from "./interactions.ts";
import { Handles } from "./handles.ts";
import { layOut, minHeight, xToTime, timeToX, type Layout } from "./layout.ts";
import { paint, paintForExport } from "./renderer.ts";
import styles from "./spacetime.module.css";
import { FINGER, hit, MOUSE, eventPosition } from "./hit-points.ts";
import {
  bounded,
  following,
  panned,
  showing,
  whole,
  zoomed,
  type TimeRange,
} from "./time-range.ts";
import {
  named,
  type Spacetime,
  type SpacetimeHandlers,
  type SpacetimeScene,
  type View,
} from "./view.ts";
import { lastBefore, walk } from "./walk.ts";

/** The diagram initially shows as much simulated time as the lesson plays in this many seconds at its default speed. */
const INITIAL_SPAN = 14;
/**
 * The minimum interval, in wall-clock ms, between updates of the accessible buttons and event counts during playback.
 */
const NOTIFY_INTERVAL = 200;

/** Mounts a diagram that fills the element. */
export function mountSpacetime(element: HTMLElement, handlers: SpacetimeHandlers): Spacetime {
  return new MountedSpacetime(element, handlers);
}

class MountedSpacetime implements Spacetime {
  readonly #root = document.createElement("div");
  readonly #canvas = document.createElement("canvas");
  readonly #handles: Handles;
  readonly #stop = new AbortController();
  readonly #observer: ResizeObserver;
  #scene: SpacetimeScene | null = null;
  #traceIndex: TraceIndex | null = null;
  #cone: Cone | null = null;
  #palette: Palette | null = null;
  #layout: Layout | null = null;
  #range: TimeRange = { from: 0, span: 1 };
  #follow = true;
  #frame: number | null = null;
  #draws = 0;
  #notifiedAt = -Infinity;
  #notifiedCone = "";

  constructor(
    element: HTMLElement,
    private readonly handlers: SpacetimeHandlers,
  ) {
    this.#root.className = styles["spacetime"] ?? "";
    this.#root.setAttribute("role", "group");
    this.#root.setAttribute("aria-label", "Space-time diagram");
    this.#canvas.className = styles["canvas"] ?? "";
    this.#canvas.setAttribute("aria-hidden", "true");
    this.#handles = this.#makeHandles();
    const { names, playhead, events } = this.#handles;
    this.#root.append(this.#canvas, names, events, playhead);
    element.append(this.#root);
    this.#root.addEventListener("keydown", this.#handles.keys);
    this.#listen();
    this.#observer = new ResizeObserver(() => this.#resize());
    this.#observer.observe(this.#root);
    // Text is measured and drawn with the page's fonts, which may load after the first frame.
    document.fonts.addEventListener("loadingdone", () => this.#requestDraw(), {
      signal: this.#stop.signal,
    });
  }

  update(scene: SpacetimeScene): void {
    const before = this.#scene;
    this.#scene = scene;
    if (!this.#palette || before?.dark !== scene.dark)
      this.#palette = readPalette(this.#root, scene.dark);
    if (!this.#traceIndex || before?.manifest !== scene.manifest) this.#begin(scene);
    if (before?.manifest !== scene.manifest || before.names !== scene.names) {
      this.#handles.nodes(
        scene.manifest.nodes.map((node) => node.id),
        (text) => named(scene, text),
      );
      this.#layout = null;
    }
    const grown = this.#indexRows(scene);
    if (before?.selected !== scene.selected || grown) this.#updateCone(before, scene);
    if (this.#follow && before?.time !== scene.time) this.#show(following(this.#range, scene.time));
    const changed =
      grown ||
      before?.time !== scene.time ||
      before.end !== scene.end ||
      before.dark !== scene.dark ||
      before.names !== scene.names ||
      before.manifest !== scene.manifest ||
      !sameTarget(before.selected, scene.selected) ||
      !sameTarget(before.pointed, scene.pointed);
    if (changed) this.#requestDraw();
  }

  destroy(): void {
    this.#observer.disconnect();
    this.#stop.abort();
    if (this.#frame !== null) cancelAnimationFrame(this.#frame);
    this.#root.remove();
  }

  zoomBy(factor: number): void {
    const { scene, layout } = this.#view() ?? {};
    if (!scene || !layout) return;
    const { from, span } = this.#range;
    const playhead = scene.time >= from && scene.time <= from + span;
    this.#zoom(factor, playhead ? scene.time : from + span / 2);
  }

  fit(): void {
    if (!this.#scene) return;
    this.setFollow(false);
    this.#show(whole(this.#scene.end));
  }

  setFollow(on: boolean): void {
    if (on === this.#follow) return;
    this.#follow = on;
    this.handlers.follows(on);
    if (on && this.#scene) this.#show(following(this.#range, this.#scene.time));
  }

  async svg(): Promise<string> {
    const { Context } = await import("svgcanvas");
    const view = this.#view();
    if (!view) return "";
    const drawContext = new Context(view.layout.width, view.layout.height);
    paintForExport(drawContext, { ...view, scene: { ...view.scene, pointed: null } });
    return drawContext.getSerializedSvg();
  }

  // View state

  #begin(scene: SpacetimeScene): void {
    this.#traceIndex = new TraceIndex(scene.manifest);
    this.#cone = null;
    this.setFollow(true);
    const { pace, recording } = scene.manifest;
    // Show an imported trace or a short recording in full, with room for the playhead at its end.
    const isTrace =
      recording?.timed &&
      scene.manifest.scenario === "recording" &&
      recording.disturbances.length === 0;
    const span = Math.min(
      isTrace && recording.duration > 0 ? Infinity : INITIAL_SPAN * pace * 1_000_000,
      (recording?.duration || Infinity) * 1.25,
    );
    this.#range = following({ from: 0, span }, scene.time);
  }

  /** Adds any new trace events (rows) to the index. Returns whether the trace changed. */
  #indexRows(scene: SpacetimeScene): boolean {
    const traceIndex = this.#traceIndex;
    if (!traceIndex) return false;
    const length = traceIndex.rows.length;
    const last = traceIndex.rows.at(-1);
    const grown = traceIndex.follow(scene.rows, scene.revision);
    traceIndex.expect(scene.packets.values());
    // If earlier trace events were replaced, the cached causal past and future of the selected event are stale.
    if (grown && (traceIndex.rows.length < length || traceIndex.rows[length - 1] !== last))
      this.#cone = null;
    return grown;
  }

  #updateCone(before: SpacetimeScene | null, scene: SpacetimeScene): void {
    const { order, rows } = this.#traceIndex ?? {};
    if (!order || !rows) return;
    const { selected } = scene;
    const rowIndex = selected?.type === "event" ? order.indexOf(selected.id) : -1;
    if (rowIndex < 0) this.#cone = null;
    else if (this.#cone?.at === rowIndex) order.widen(this.#cone);
    else this.#cone = order.cone(rowIndex);
    const row = rows[rowIndex];
    if (row && !sameTarget(before?.selected ?? null, selected)) {
      this.#show(showing(this.#range, row.time));
      this.#handles.setTabStop(row);
    }
  }

  #view(): View | null {
    const [scene, traceIndex, palette] = [this.#scene, this.#traceIndex, this.#palette];
    if (!scene || !traceIndex || !palette) return null;
    const layout = this.#layOut(scene);
    if (!layout) return null;
    return { scene, traceIndex, palette, layout, range: this.#range, cone: this.#cone };
  }

  #layOut(scene: SpacetimeScene): Layout | null {
    if (this.#layout) return this.#layout;
    const { clientWidth, clientHeight } = this.#root;
    if (clientWidth === 0 || clientHeight === 0) return null;
    const names = scene.manifest.nodes.map((node) => named(scene, node.id));
    this.#layout = layOut(names, clientWidth, Math.max(clientHeight, minHeight(names.length)));
    this.#canvas.style.height = `${this.#layout.height}px`;
    this.#handles.setLayout(this.#layout);
    return this.#layout;
  }

  #resize(): void {
    this.#layout = null;
    // Draw synchronously, because a resized canvas is blank until it's drawn again.
    this.#draw();
  }

  #show(range: TimeRange): void {
    const { scene } = this.#view() ?? {};
    this.#range = scene ? bounded(range, Math.max(scene.end, scene.time)) : range;
    this.#requestDraw();
  }

  #zoom(factor: number, about: number): void {
    this.#show(zoomed(this.#range, factor, about));
  }

  // Input

  #listen(): void {
    const view = (): View | null => this.#view();
    listen(
      this.#canvas,
      {
        seeks: (at, touch) => {
          const shown = view();
          if (!shown) return false;
          const { layout, range, scene } = shown;
          const reach = touch ? 14 : 5;
          const head = Math.abs(timeToX(layout, range, scene.time) - at.x) <= reach;
          // On a touch screen, the playhead can be dragged only above or below the timelines. A touch between them may
          // be aimed at an event behind the playhead.
          return at.y > layout.bottom - 2 || (head && (!touch || at.y < layout.top));
        },
        seek: (x) => {
          const shown = view();
          if (!shown) return;
          const { layout, range, scene } = shown;
          const inside = Math.max(layout.left, Math.min(layout.right, x));
          const time = Math.round(xToTime(layout, range, inside));
          this.handlers.seek(Math.max(0, Math.min(time, Math.max(scene.end, scene.time))));
        },
        rest: () => this.handlers.rest(),
        pan: (by) => {
          const shown = view();
          if (!shown || by === 0) return;
          this.setFollow(false);
          const { left, right } = shown.layout;
          this.#show(panned(this.#range, (-by / (right - left)) * this.#range.span));
        },
        zoom: (factor, x) => {
          const shown = view();
          if (!shown) return;
          const inside = Math.max(shown.layout.left, x);
          this.#zoom(factor, xToTime(shown.layout, this.#range, inside));
        },
        hover: (at) => this.#hover(at),
        click: (at, touch) => this.handlers.select(this.#under(at, touch)),
        open: (at) => {
          const target = this.#under(at, false);
          if (target?.type === "event") this.handlers.visit(target.id);
        },
      },
      this.#stop.signal,
    );
  }

  #under(at: Point, touch: boolean): Target | null {
    const view = this.#view();
    return view && hit(at, view, touch ? FINGER : MOUSE);
  }

  #hover(at: Point | null): void {
    const view = this.#view();
    const target = at && this.#under(at, false);
    if (view && at) {
      const { layout, range, scene } = view;
      const head = Math.abs(timeToX(layout, range, scene.time) - at.x) <= 5;
      const seeks = at.y > layout.bottom - 2 || head;
      this.#canvas.style.cursor = seeks ? "ew-resize" : target ? "pointer" : "";
    }
    this.#point(target);
  }

  #point(target: Target | null): void {
    if (this.#scene && sameTarget(this.#scene.pointed, target)) return;
    this.handlers.point(target);
  }

  #makeHandles(): Handles {
    return new Handles({
      entry: () =>
        this.#traceIndex && this.#scene ? lastBefore(this.#traceIndex, this.#scene.event) : null,
      step: (from, step) => (this.#traceIndex ? walk(this.#traceIndex, from, step) : null),
      focus: (row) => {
        this.setFollow(false);
        this.#show(showing(this.#range, row.time));
        this.#point({ type: "event", id: row.id });
      },
      leave: () => this.#point(null),
      select: (target) => this.handlers.select(target),
      point: (target) => this.#point(target),
      why: (event) => this.handlers.why(event),
      move: (by) => {
        const end = this.#scene?.end ?? 0;
        const to = by === "first" ? 0 : by === "last" ? end : this.handlers.destination() + by;
        this.handlers.seek(Math.max(0, to));
        this.handlers.rest();
      },
      pan: (fraction) => {
        this.setFollow(false);
        this.#show(panned(this.#range, fraction * this.#range.span));
      },
      zoom: (factor) => this.zoomBy(factor),
      fit: () => this.fit(),
    });
  }

  // Drawing

  #requestDraw(): void {
    this.#frame ??= requestAnimationFrame(() => {
      this.#frame = null;
      this.#draw();
    });
  }

  #draw(): void {
    const view = this.#view();
    const ctx = this.#canvas.getContext("2d", { alpha: false });
    if (!view || !ctx) return;
    const { layout, palette } = view;
    const ratio = Math.min(3, window.devicePixelRatio || 1);
    const [width, height] = [Math.round(layout.width * ratio), Math.round(layout.height * ratio)];
    if (this.#canvas.width !== width || this.#canvas.height !== height)
      Object.assign(this.#canvas, { width, height });
    ctx.setTransform(ratio, 0, 0, ratio, 0, 0);
    ctx.fillStyle = palette.surface;
    ctx.fillRect(0, 0, layout.width, layout.height);
    const counts = paint(ctx, view);
    const { dataset } = this.#canvas;
    dataset["spacetime"] = String(++this.#draws);
    for (const [name, count] of Object.entries(counts)) dataset[name] = String(count);
    this.#notify(view);
  }

  /** Updates the accessible buttons and notifies the listeners. Updates are throttled during playback. */
  #notify(view: View): void {
    const { scene, layout, range, traceIndex } = view;
    const now = performance.now();
    if (scene.playing && now - this.#notifiedAt < NOTIFY_INTERVAL) return;
    this.#notifiedAt = now;
    const x = timeToX(layout, range, scene.time);
    const visible = x >= layout.left && x <= layout.right;
    this.#handles.time(visible ? x : null, layout, scene.time, scene.end);
    this.#handles.highlight(scene.selected, scene.pointed);
    const row = this.#handles.focused;
    if (row) this.#handles.moveEventButton(eventPosition(row, view));
    const { dataset } = this.#canvas;
    dataset["from"] = String(Math.round(range.from));
    dataset["span"] = String(Math.round(range.span));
    dataset["left"] = String(Math.round(layout.left));
    dataset["right"] = String(Math.round(layout.right));
    this.#notifyCone(traceIndex);
  }

  #notifyCone({ rows }: TraceIndex): void {
    const cone = this.#cone;
    const row = cone && rows[cone.at];
    const counts = row
      ? { event: row.id, past: cone.past, future: cone.future, concurrent: cone.concurrent }
      : null;
    const serialized = JSON.stringify(counts);
    if (serialized === this.#notifiedCone) return;
    this.#notifiedCone = serialized;
    this.handlers.cone(counts);
  }
}
