/**
 * The canvas that draws the simulated network, with a layer of accessible HTML buttons on top. `mountCanvas(element,
 * handlers, taps)` adds it to an element, `update(scene)` shows a new state, and `destroy()` removes it. It redraws
 * only when something has changed.
 */
import type { ExtensionHost } from "./extension.ts";
import type { Box, Point } from "./geometry.ts";
import { listen, type Gestures } from "./gestures.ts";
import { Handles, handlesOf } from "./handles.ts";
import { Interactions, type Tools } from "./interactions.ts";
import { FINGER, hit, MOUSE, sameTarget } from "./hits.ts";
import { MIN_FONT_SIZE } from "./kit/pen.ts";
import { Painter } from "./painter.ts";
import type { Zoom } from "./renderer.ts";
import { headingOn, nearestOn, pointOn } from "./link-paths.ts";
import { detailOf } from "./layout.ts";
import { pathOfTarget, Planner, type Plan } from "./plan.ts";
import type { Scene, CanvasView, CanvasHandlers, Taps, Target } from "./scene.ts";
import styles from "./canvas.module.css";
import { Tooltip, type Anchor } from "./tooltip.ts";
import { Zooming } from "./zooming.ts";

/** The minimum interval between updates of the canvas's accessible buttons during playback, in wall-clock ms. */
const HANDLE_INTERVAL = 130;
const SLOW_HANDLE_INTERVAL = 1_000;
/** How long a hint stays visible, in wall-clock ms. */
const HINT_DURATION = 4_000;

const KEYS =
  "Arrow keys move. Shift+↓ switches between nodes, links, and messages. The Menu key lists actions.";

const UP: Point = { x: 0, y: -1 };

/** The smallest font size that is readable from the back of a lecture hall, as a fraction of the screen's height. */
const LEGIBLE = 0.025;

/** Mounts a canvas that fills the element. */
export function mountCanvas(
  element: HTMLElement,
  handlers: CanvasHandlers,
  taps: Taps,
): CanvasView {
  return new MountedCanvas(element, handlers, taps);
}

class MountedCanvas implements CanvasView, ExtensionHost {
  readonly root = document.createElement("div");
  scene: Scene | null = null;
  plan: Plan | null = null;
  private readonly interactions = new Interactions(this);
  private readonly painter: Painter;
  private readonly hintElement = document.createElement("div");
  /** The tooltip that explains the node badge or data cell under the pointer. */
  private readonly badgeTooltip = document.createElement("div");
  private readonly tooltip: Tooltip;
  private readonly resetView = document.createElement("button");
  private readonly handles: Handles;
  private readonly gestures: Gestures;
  private readonly planner = new Planner();
  private readonly observer: ResizeObserver;
  private readonly stop = new AbortController();
  private readonly zooming = new Zooming(this.root, (to) => this.zoomTo(to), this.stop.signal);

  private width = 0;
  private height = 0;
  private zoom: Zoom = { k: 1, x: 0, y: 0 };
  /**
   * The factor by which the drawing is enlarged on a projector. The layout is computed for a smaller canvas and then
   * scaled up. `zoom` already includes this factor.
   */
  private magnified = 1;
  /** What the canvas shows. The zoom resets when it changes. */
  private subject: object | null = null;
  private isFrozen = false;
  private handlesAt = -Infinity;
  private handlesDue: ReturnType<typeof setTimeout> | undefined;
  private hintDue: ReturnType<typeof setTimeout> | undefined;

  constructor(
    element: HTMLElement,
    readonly handlers: CanvasHandlers,
    taps: Taps,
  ) {
    this.painter = new Painter(this.root, () => this.interactions.previews, taps);
    const { root, canvas, hintElement, badgeTooltip, interactions } = this;
    root.className = styles["root"] ?? "";
    root.setAttribute("role", "group");
    root.setAttribute("aria-label", "Canvas");
    root.setAttribute("aria-description", KEYS);
    root.addEventListener("keyup", ({ key }) => key === "Tab" && this.hint(this.keys));
    canvas.className = styles["canvas"] ?? "";
    canvas.setAttribute("aria-hidden", "true");
    hintElement.className = styles["hint"] ?? "";
    hintElement.setAttribute("role", "status");
    badgeTooltip.className = styles["meaning"] ?? "";
    badgeTooltip.setAttribute("role", "tooltip");
    this.handles = new Handles({
      focus: (target) => this.point(target),
      activate: (target, shift) => this.tools.activate(target, shift),
      key: (target, event) => this.tools.key(target, event),
      menu: (target, at) => this.handlers.menu(target, at),
    });
    this.tooltip = new Tooltip((target) => {
      const action = this.describeClick(target);
      return action && `Click to ${action}`;
    }, handlers.inspect?.bind(handlers));
    const { resetView } = this;
    resetView.type = "button";
    resetView.className = styles["resetView"] ?? "";
    resetView.textContent = "Reset view";
    resetView.hidden = true;
    resetView.addEventListener("pointerdown", (event) => event.stopPropagation());
    resetView.addEventListener("click", () => this.zooming.reset());
    root.append(
      canvas,
      this.handles.layer,
      hintElement,
      badgeTooltip,
      this.tooltip.element,
      resetView,
    );
    root.addEventListener("pointerdown", () => this.tooltip.hide());
    element.append(root);
    this.gestures = listen(root, {
      tool: () => this.scene?.tool ?? "point",
      scrolls: () =>
        this.zoom.k === this.magnified &&
        (this.scene?.embedded === true || (this.scene?.tool ?? "point") === "point"),
      toCanvasPoint: (event) => this.toCanvasPoint(event.clientX, event.clientY),
      under: (at, touch) => this.tools.clickTarget(at, touch),
      hover: (target, at) => {
        this.explain(at);
        if (at) this.tooltip.hover(this.toRoot(at), target, this.anchorOf(target, at));
        else this.tooltip.hide();
        this.tools.hover(target, at);
      },
      missed: () => {
        if (this.scene?.tool === "direct")
          this.hint("To split the network, start your line on empty canvas.");
      },
      draws: (at) => this.tools.draws(at),
      click: (at, touch, shift) => taps.after(() => this.click(at, touch, shift)),
      stroke: (points) => interactions.previewStroke(points),
      drawn: (points, shift) => interactions.drawn(points, shift),
      startDrag: (at, touch) => this.tools.startDrag(at, touch),
      drag: (at, copy) => this.tools.drag(at, copy),
      release: (at, copy) => this.tools.release(at, copy),
      menu: (at, touch, client) => this.tools.menu(at, touch, client),
    });
    this.resetOnDoubleClick();
    this.observer = new ResizeObserver(() => this.resize());
    this.observer.observe(root);
    // Text is measured and drawn with the page's fonts, which may load after the first frame.
    document.fonts.addEventListener("loadingdone", () => this.painter.repaint(), {
      signal: this.stop.signal,
    });
  }

  get canvas(): HTMLCanvasElement {
    return this.painter.canvas;
  }

  private get tools(): Tools {
    return (this.plan && this.scene?.extension?.tools) ?? this.interactions;
  }

  private get keys(): string {
    return this.scene?.extension?.keys ?? KEYS;
  }

  update(scene: Scene): void {
    const before = this.scene;
    this.scene = scene;
    if (scene.extension !== before?.extension) scene.extension?.attach(this);
    if (scene.revision !== before?.revision) this.root.setAttribute("aria-description", this.keys);
    this.interactions.update(scene, before);
    if (before?.time !== scene.time && this.badgeTooltip.hasChildNodes()) this.explain(null);
    if (before?.tool !== scene.tool) {
      const drawsOnly = scene.tool === "cut" || scene.tool === "partition";
      this.root.classList.toggle(styles["drawing"] ?? "drawing", drawsOnly);
      this.gestures.adapt();
    }
    const subject = scene.extension?.subject ?? scene.manifest;
    if (before && subject !== this.subject) this.zooming.reset();
    this.subject = subject;
    const changed = this.painter.update(scene);
    if (this.isFrozen) this.thaw();
    if (this.width === 0) this.measure();
    if (this.width === 0) return;
    if (before?.projected !== scene.projected) this.magnify();
    this.updatePlan(scene);
    if (changed || before?.time !== scene.time) this.updateHandles();
  }

  freeze(): void {
    this.isFrozen = true;
    this.canvas.toggleAttribute("data-frozen", true);
  }

  svg(): Promise<string> {
    return this.painter.svg();
  }

  destroy(): void {
    this.painter.destroy();
    clearTimeout(this.handlesDue);
    clearTimeout(this.hintDue);
    this.tooltip.hide();
    this.observer.disconnect();
    this.gestures.destroy();
    this.stop.abort();
    this.root.remove();
  }

  // Methods that implement `ExtensionHost`

  box(): Box {
    return { x: 0, y: 0, width: this.width / this.magnified, height: this.height / this.magnified };
  }

  under(at: Point, touch: boolean, skipMessages = false): Target | null {
    const { plan } = this;
    if (!plan) return null;
    const reach = touch ? FINGER : MOUSE;
    const hitPoints = skipMessages ? [] : this.painter.hitPoints;
    return hit(at, { layout: plan.layout, hitPoints, paths: plan.shown }, reach);
  }

  point(target: Target | null): void {
    if (this.scene && sameTarget(this.scene.pointed, target)) return;
    this.handlers.point(target);
  }

  hint(text: string): void {
    this.hintElement.textContent = this.named(text);
    clearTimeout(this.hintDue);
    this.hintDue = setTimeout(() => (this.hintElement.textContent = ""), HINT_DURATION);
  }

  private click(at: Point, touch: boolean, shift: boolean): void {
    if (this.stop.signal.aborted) return;
    // Touch screens have no hover, so tapping a node's badge or data cell shows its tooltip instead.
    const onNode = this.under(at, false, true)?.type === "node";
    if (
      onNode ||
      this.tools !== this.interactions ||
      !this.explain(at) ||
      (!touch && this.under(at, false))
    )
      this.tools.click(at, touch, shift);
  }

  /** Describes what a click on the target does, such as `crash n1`. Returns null if the click only selects it. */
  private describeClick(target: Target): string | null {
    const { scene, handlers } = this;
    const description =
      scene?.tool === "direct"
        ? handlers.clickAction?.(target)?.description
        : scene?.tool === "point" && handlers.describeSelection?.(target);
    return description ? this.named(description) : null;
  }

  private named(text: string): string {
    return this.scene?.rename?.(text) ?? text;
  }

  /** Returns where to put the tooltip: above a node, or beside a link at the point nearest to the pointer. */
  private anchorOf(target: Target | null, pointer: Point): Anchor | null {
    const { plan, zoom } = this;
    const position = target?.type === "node" ? plan?.layout.positions.get(target.id) : undefined;
    if (position)
      return {
        at: this.toRoot(position),
        gap: (position.box.height / 2 + 4) * zoom.k,
        direction: UP,
      };
    const path = plan && pathOfTarget(plan, target);
    if (!path) return null;
    const { t } = nearestOn(path, pointer);
    const { x, y } = headingOn(path, t);
    const direction = x > 0 ? { x: y, y: -x } : { x: -y, y: x };
    return { at: this.toRoot(pointOn(path, t)), gap: MOUSE.link + 2, direction };
  }

  private toRoot({ x, y }: Point): Point {
    const { zoom } = this;
    return { x: x * zoom.k + zoom.x, y: y * zoom.k + zoom.y };
  }

  /** Shows the tooltip for the node badge or data cell at a point. Returns whether there is one. */
  private explain(at: Point | null): boolean {
    const { badgeTooltip, width, zoom } = this;
    const explains = this.scene?.tool === "point" || this.scene?.tool === "direct";
    const sign = at && explains ? this.painter.signAt(at) : null;
    badgeTooltip.textContent = this.named(sign?.description ?? "");
    if (!sign) return false;
    const middle = (sign.x + sign.width / 2) * zoom.k + zoom.x;
    const half = badgeTooltip.offsetWidth / 2 + 4;
    badgeTooltip.style.left = `${Math.max(half, Math.min(width - half, middle))}px`;
    badgeTooltip.style.top = `${(sign.y + sign.height) * zoom.k + zoom.y + 6}px`;
    return true;
  }

  redraw(): void {
    this.painter.redraw();
  }

  refresh(): void {
    if (!this.scene || this.width === 0) return;
    this.updatePlan(this.scene);
    this.updateHandles();
    this.redraw();
  }

  catchUp(): void {
    this.painter.catchUp();
  }

  // Size and zoom

  private measure(): void {
    this.width = this.root.clientWidth;
    this.height = this.root.clientHeight;
  }

  private updatePlan(scene: Scene): void {
    const { width, height } = this.box();
    const before = this.plan?.layout;
    this.plan =
      scene.extension?.plan(scene, width, height) ?? this.planner.of(scene, width, height);
    // The page shows the words that this level of detail leaves out.
    if (this.plan.layout !== before) this.root.dataset["detail"] = detailOf(this.plan.layout);
    this.painter.setPlan(this.plan, this.width, this.height);
  }

  private magnify(): void {
    const screenSize = this.scene?.projected ? Math.min(innerHeight, innerWidth * 0.6) : 0;
    this.magnified = Math.max(1, (screenSize * LEGIBLE) / MIN_FONT_SIZE);
    this.zooming.reset();
  }

  /** Catches up with a resize that happened while the canvas was frozen. */
  private thaw(): void {
    this.isFrozen = false;
    this.canvas.toggleAttribute("data-frozen", false);
    const { width, height } = this;
    this.measure();
    // The page may still make room for the new scene. Checking before the first drawing saves a second one.
    this.painter.beforeNextFrame(() => this.resize());
    if (this.width === width && this.height === height) return;
    this.magnify();
    // The old size can return before the observer's next check, which would then see no change. Restart the observer.
    this.observer.disconnect();
    this.observer.observe(this.root);
  }

  private resize(): void {
    const { clientWidth, clientHeight } = this.root;
    if (clientWidth === 0 || clientHeight === 0 || this.isFrozen) return;
    if (clientWidth === this.width && clientHeight === this.height && this.plan) return;
    this.measure();
    if (!this.scene) return;
    this.magnify();
    this.updatePlan(this.scene);
    this.painter.drawNow();
    this.updateHandles();
  }

  toCanvasPoint(clientX: number, clientY: number): Point {
    const box = this.root.getBoundingClientRect();
    const { k, x, y } = this.zoom;
    return { x: (clientX - box.left - x) / k, y: (clientY - box.top - y) / k };
  }

  private resetOnDoubleClick(): void {
    this.root.addEventListener(
      "dblclick",
      ({ clientX, clientY }) => {
        if (!this.under(this.toCanvasPoint(clientX, clientY), false)) this.zooming.reset();
      },
      { signal: this.stop.signal },
    );
  }

  private zoomTo({ k: manual, x, y }: Zoom): void {
    const k = manual * this.magnified;
    this.zoom = { k, x, y };
    const isMoved = manual !== 1 || x !== 0 || y !== 0;
    this.handles.layer.style.transform =
      isMoved || k !== 1 ? `translate(${x}px, ${y}px) scale(${k})` : "";
    this.resetView.hidden = !isMoved;
    this.tooltip.hide();
    this.gestures.adapt();
    this.painter.zoomTo(this.zoom);
  }

  /**
   * Updates the accessible buttons on top of the canvas. During playback, updates are throttled because each one forces
   * a browser layout.
   */
  private updateHandles(): void {
    const { scene } = this;
    if (!scene || !this.plan) return;
    const interval = scene.lagging ? SLOW_HANDLE_INTERVAL : HANDLE_INTERVAL;
    const wait = scene.playing ? this.handlesAt + interval - performance.now() : 0;
    if (wait > 0) {
      this.handlesDue ??= setTimeout(() => {
        this.handlesDue = undefined;
        this.updateHandles();
      }, wait);
      return;
    }
    clearTimeout(this.handlesDue);
    this.handlesDue = undefined;
    this.handlesAt = performance.now();
    // The canvas may be a frame behind, so compute the current message positions for their buttons.
    const marks = scene.playing ? [] : this.painter.marksAt(scene.time);
    const usual = handlesOf(scene, this.plan, marks);
    this.handles.update(
      (scene.extension?.handles(usual) ?? usual).map((handle) => ({
        ...handle,
        name: this.named(handle.name),
        action: this.describeClick(handle.target),
      })),
    );
    this.tooltip.refresh();
  }
}
