/**
 * Zooms and pans with the wheel, two fingers, or the middle button. The left button and a single finger are reserved
 * for drawing. This doesn't use d3-zoom, which would add 12 kB to every lesson.
 */
import { distance, type Point } from "./geometry.ts";
import type { Zoom } from "./renderer.ts";

/** The view can be panned past the edges by this fraction of the canvas. */
const OVERSCROLL = 0.4;
const MAX_SCALE = 5;
const MIDDLE_BUTTON = 1;
const UNZOOMED: Zoom = { k: 1, x: 0, y: 0 };

const clamp = (value: number, min: number, max: number): number =>
  Math.max(min, Math.min(max, value));

export class Zooming {
  private zoom = UNZOOMED;

  /** Listens on `root` until `signal` is aborted. */
  constructor(
    private readonly root: HTMLElement,
    private readonly onZoom: (to: Zoom) => void,
    signal: AbortSignal,
  ) {
    const options = { signal, passive: false };
    root.addEventListener("wheel", (event) => this.wheel(event), options);

    let fingers: readonly Point[] = [];
    const touch = (event: TouchEvent): void => {
      const before = fingers;
      const own = [...event.touches].filter(({ target }) => root.contains(target as Node));
      // Locating a finger forces a layout, which a plain tap doesn't need.
      fingers = own.length < 2 ? [] : own.map((finger) => this.pointOf(finger));
      if (event.type !== "touchmove" || before.length < 2 || fingers.length < 2) return;
      if (event.cancelable) event.preventDefault();
      this.move(middleOf(before), middleOf(fingers), spreadOf(fingers) / spreadOf(before));
    };
    for (const type of ["touchstart", "touchmove", "touchend", "touchcancel"] as const)
      root.addEventListener(type, touch, { signal, passive: type !== "touchmove" });

    let grabbed: Point | null = null;
    const grab = (event: MouseEvent): void => {
      if (event.button !== MIDDLE_BUTTON) return;
      // Otherwise, the middle button would start the browser's autoscroll.
      event.preventDefault();
      grabbed = this.pointOf(event);
    };
    const drag = (event: MouseEvent): void => {
      if (grabbed) this.move(grabbed, (grabbed = this.pointOf(event)), 1);
    };
    root.addEventListener("mousedown", grab, options);
    window.addEventListener("mousemove", drag, options);
    window.addEventListener("mouseup", () => (grabbed = null), options);
  }

  reset(): void {
    this.onZoom((this.zoom = UNZOOMED));
  }

  /** Zooms if Ctrl is down, which is also how browsers report a touchpad pinch. Otherwise, pans a zoomed canvas. */
  private wheel(event: WheelEvent): void {
    const { deltaX, deltaY } = event;
    const zooms = event.ctrlKey || event.metaKey;
    if (!zooms && this.zoom.k === 1) return;
    event.preventDefault();
    const at = this.pointOf(event);
    // A pinch on a touchpad arrives as many small wheel events, and a notch of a mouse wheel as one large one.
    if (zooms) this.move(at, at, 2 ** (-deltaY * (Math.abs(deltaY) < 30 ? 0.01 : 0.003)));
    else this.move(at, { x: at.x - deltaX, y: at.y - deltaY }, 1);
  }

  /** Multiplies the scale by `factor`, and moves whatever is under `from` to `to`. */
  private move(from: Point, to: Point, factor: number): void {
    const { zoom, root } = this;
    const k = clamp(zoom.k * factor, 1, MAX_SCALE);
    const offset = (axis: "x" | "y", size: number): number =>
      clamp(
        to[axis] - ((from[axis] - zoom[axis]) * k) / zoom.k,
        size - (1 + OVERSCROLL) * size * k,
        OVERSCROLL * size * k,
      );
    if (k === zoom.k && from.x === to.x && from.y === to.y) return;
    this.zoom = { k, x: offset("x", root.clientWidth), y: offset("y", root.clientHeight) };
    this.onZoom(this.zoom);
  }

  private pointOf({ clientX, clientY }: MouseEvent | Touch): Point {
    const { left, top } = this.root.getBoundingClientRect();
    return { x: clientX - left, y: clientY - top };
  }
}

function middleOf([a, b]: readonly Point[]): Point {
  return { x: (a!.x + b!.x) / 2, y: (a!.y + b!.y) / 2 };
}

function spreadOf([a, b]: readonly Point[]): number {
  return Math.max(1, distance(a!, b!));
}
