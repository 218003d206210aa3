/** Handles pointer input on the diagram: drag to pan or move the playhead, pinch or scroll to zoom, and click to select. */
import type { Point } from "../geometry.ts";

/** The callbacks for pointer input. Positions are in the diagram's pixels. */
export interface PointerCallbacks {
  /** Whether a drag that begins here moves the playhead. */
  seeks(at: Point, touch: boolean): boolean;
  seek(x: number): void;
  /** Called when the user releases the playhead. */
  rest(): void;
  /** Pans the content to the right by this many pixels. */
  pan(by: number): void;
  zoom(factor: number, x: number): void;
  hover(at: Point | null): void;
  click(at: Point, touch: boolean): void;
  open(at: Point): void;
}

/** A press that moves less than this, in pixels, is a click. */
const DRAG_THRESHOLD = 4;

interface Finger extends Point {
  readonly began: Point;
}

/** Listens for pointer and wheel input until `stop` is aborted. */
export function listen(element: HTMLElement, callbacks: PointerCallbacks, stop: AbortSignal): void {
  const fingers = new Map<number, Finger>();
  let gesture: "nothing" | "press" | "pan" | "seek" | "pinch" = "nothing";
  const on = <K extends keyof HTMLElementEventMap>(
    type: K,
    listener: (event: HTMLElementEventMap[K]) => void,
  ): void => element.addEventListener(type, listener, { signal: stop, passive: false });
  const toLocalPoint = (event: MouseEvent): Point => {
    const box = element.getBoundingClientRect();
    return { x: event.clientX - box.left, y: event.clientY - box.top };
  };

  on("pointerdown", (event) => {
    if (event.button !== 0) return;
    const at = toLocalPoint(event);
    element.setPointerCapture(event.pointerId);
    fingers.set(event.pointerId, { ...at, began: at });
    if (fingers.size === 2) gesture = "pinch";
    else if (fingers.size === 1) {
      gesture = callbacks.seeks(at, event.pointerType !== "mouse") ? "seek" : "press";
      if (gesture === "seek") callbacks.seek(at.x);
    }
  });
  on("pointermove", (event) => {
    const at = toLocalPoint(event);
    const finger = fingers.get(event.pointerId);
    if (!finger) {
      if (event.pointerType === "mouse") callbacks.hover(at);
      return;
    }
    const before = span(fingers);
    fingers.set(event.pointerId, { ...at, began: finger.began });
    const after = span(fingers);
    if (
      gesture === "press" &&
      Math.hypot(at.x - finger.began.x, at.y - finger.began.y) > DRAG_THRESHOLD
    ) {
      gesture = "pan";
      callbacks.hover(null);
      callbacks.pan(at.x - finger.began.x);
    } else if (gesture === "pan") callbacks.pan(at.x - finger.x);
    else if (gesture === "seek") callbacks.seek(at.x);
    else if (gesture === "pinch" && before && after) {
      callbacks.pan(after.middle - before.middle);
      if (before.length > 0 && after.length > 0)
        callbacks.zoom(before.length / after.length, after.middle);
    }
  });
  const up = (event: PointerEvent): void => {
    const finger = fingers.get(event.pointerId);
    if (!finger) return;
    fingers.delete(event.pointerId);
    if (gesture === "press" && event.type === "pointerup")
      callbacks.click(toLocalPoint(event), event.pointerType !== "mouse");
    if (gesture === "seek") callbacks.rest();
    // If one finger of a pinch stays down, it continues as a drag.
    gesture = fingers.size === 1 && gesture === "pinch" ? "pan" : "nothing";
  };
  on("pointerup", up);
  on("pointercancel", up);
  on("pointerleave", () => {
    if (fingers.size === 0) callbacks.hover(null);
  });
  on("dblclick", (event) => callbacks.open(toLocalPoint(event)));
  on("wheel", (event) => {
    event.preventDefault();
    const by = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? 16 : 1;
    const sideways = Math.abs(event.deltaX) > Math.abs(event.deltaY) || event.shiftKey;
    if (sideways) callbacks.pan(-(event.deltaX || event.deltaY) * by);
    // Zoom more per unit for small deltas, because a touchpad pinch sends much smaller deltas than a mouse wheel.
    else
      callbacks.zoom(
        Math.exp(event.deltaY * by * (Math.abs(event.deltaY) < 30 ? 0.01 : 0.002)),
        toLocalPoint(event).x,
      );
  });
}

/** Returns the distance between two fingers and the x-coordinate of their midpoint. */
function span(fingers: ReadonlyMap<number, Finger>): { length: number; middle: number } | null {
  const [one, other] = fingers.values();
  if (!one || !other) return null;
  return { length: Math.hypot(one.x - other.x, one.y - other.y), middle: (one.x + other.x) / 2 };
}
