/**
 * Turns mouse, pen, and touch input into clicks, drawn lines (strokes), and message drags. A `GestureHost` decides how
 * each gesture affects the simulation.
 */
import type { Point } from "./geometry.ts";
import { distance } from "./geometry.ts";
import type { Target, Tool } from "./scene.ts";
import { MIN_STROKE } from "./stroke.ts";

/** The callbacks through which the gesture recognizer queries the canvas and reports gestures to it. */
export interface GestureHost {
  tool(): Tool;
  /** Whether one finger scrolls the surrounding page instead of drawing. */
  scrolls(): boolean;
  /** Converts an event's position to unzoomed canvas coordinates. */
  toCanvasPoint(event: MouseEvent): Point;
  /** What a click at this point would act on. */
  under(at: Point, touch: boolean): Target | null;
  hover(target: Target | null, at: Point | null): void;
  click(at: Point, touch: boolean, shift: boolean): void;
  /** Returns whether dragging from this point would draw a line to cut links or partition the network. */
  draws(at: Point): boolean;
  /** Called with the points so far while the user draws a line, and with null when the line is finished or canceled. */
  stroke(points: readonly Point[] | null): void;
  drawn(points: readonly Point[], shift: boolean): void;
  /** Called at the end of a drag that neither drew a line nor moved a message. */
  missed(): void;
  /** Called when the pointer goes down. Returns whether there is a draggable message at this point. */
  startDrag(at: Point, touch: boolean): boolean;
  /** Called as the user drags a message. `copy` is true while Alt or Ctrl is down, which duplicates the message. */
  drag(at: Point, copy: boolean): void;
  /** Called when the user releases a dragged message. `at` is null if the drag was canceled. */
  release(at: Point | null, copy: boolean): void;
  /**
   * Called on a right click or a long press. Returns whether a context menu opened. `at` is the position on the canvas,
   * and `client` is the same position in client coordinates.
   */
  menu(at: Point, touch: boolean, client: Point): boolean;
}

export interface Gestures {
  /** Updates the cursor and the touch behavior after the tool or the zoom has changed. */
  adapt(): void;
  destroy(): void;
}

interface Press {
  readonly id: number;
  readonly touch: boolean;
  /** Where the press began, in canvas coordinates. `client` is the same point in client coordinates. */
  readonly at: Point;
  readonly client: Point;
  /** Whether the press began on a message. */
  readonly onMessage: boolean;
  /** The points of the line that the user is drawing, or null if this press can't draw one. */
  readonly line: Point[] | null;
  /** The farthest that the pointer has moved from where the press began, in client pixels. */
  reach: number;
}

/** A press becomes a drag once it moves this far, in client pixels. */
const DRAG_THRESHOLD = { mouse: 5, touch: 12 };
/** How long a finger must stay down to open the context menu, in milliseconds. */
const LONG_PRESS = 550;
/**
 * The keys that duplicate a dragged message. Both work, because some systems reserve Alt for moving windows and others
 * reserve Ctrl for menus.
 */
const COPY_KEYS: ReadonlySet<string> = new Set(["Alt", "Control"]);

const clientPoint = ({ clientX, clientY }: MouseEvent): Point => ({ x: clientX, y: clientY });
const copies = ({ altKey, ctrlKey }: MouseEvent): boolean => altKey || ctrlKey;
const isDrag = ({ reach, touch }: Press): boolean =>
  reach > DRAG_THRESHOLD[touch ? "touch" : "mouse"];

/** Listens for gestures on the canvas's root element until `destroy` is called. */
export function listen(surface: HTMLElement, host: GestureHost): Gestures {
  let press: Press | null = null;
  let last: Point = { x: 0, y: 0 };
  let longPress: ReturnType<typeof setTimeout> | undefined;
  const stop = new AbortController();
  const { signal } = stop;

  /** Ends the current press. A message being dragged is released at `at`, or put back if `at` is null. */
  const finish = (at: Point | null = null, copy = false): void => {
    const ended = press;
    press = null;
    clearTimeout(longPress);
    if (ended?.line) host.stroke(null);
    if (ended?.onMessage) host.release(at, copy);
    surface.style.cursor = cursor(host.tool(), null);
  };

  const down = (event: PointerEvent): void => {
    // A second finger starts a pinch or a pan, so cancel the first finger's gesture.
    if (press || !event.isPrimary) return finish();
    // Ctrl-click is a right click on a Mac.
    if (event.button !== 0 || (event.ctrlKey && /Mac/.test(navigator.userAgent))) return;
    const touch = event.pointerType !== "mouse";
    const [at, client] = [host.toCanvasPoint(event), clientPoint(event)];
    const onMessage = host.startDrag(at, touch);
    const line = !onMessage && host.draws(at) ? [at] : null;
    press = { id: event.pointerId, touch, at, client, onMessage, line, reach: 0 };
    if (onMessage || line) surface.setPointerCapture(event.pointerId);
    if (touch) longPress = setTimeout(() => host.menu(at, true, client) && finish(), LONG_PRESS);
  };

  const move = (event: PointerEvent): void => {
    if (press?.id === event.pointerId) return follow(press, event);
    if (event.pointerType !== "mouse" || event.buttons !== 0) return;
    const at = host.toCanvasPoint(event);
    const target = host.tool() === "partition" ? null : host.under(at, false);
    host.hover(target, at);
    surface.style.cursor = cursor(host.tool(), target);
  };

  const follow = (current: Press, event: PointerEvent): void => {
    const { line, onMessage } = current;
    current.reach = Math.max(current.reach, distance(clientPoint(event), current.client));
    if (line) {
      // Older versions of Safari don't have `getCoalescedEvents`.
      const events = event.getCoalescedEvents?.() ?? [];
      for (const point of (events.length > 0 ? events : [event]).map((one) =>
        host.toCanvasPoint(one),
      ))
        if (distance(point, line.at(-1)!) >= 2) line.push(point);
    }
    if (!isDrag(current)) return;
    clearTimeout(longPress);
    if (line && current.reach >= MIN_STROKE) host.stroke(line);
    if (!onMessage) return;
    surface.style.cursor = "grabbing";
    last = host.toCanvasPoint(event);
    host.drag(last, copies(event));
  };

  const up = (event: PointerEvent): void => {
    if (press?.id !== event.pointerId) return;
    const { at, touch, line, onMessage, reach } = press;
    const dragged = onMessage && isDrag(press);
    finish(dragged ? host.toCanvasPoint(event) : null, copies(event));
    if (dragged) return;
    if (reach < MIN_STROKE) host.click(at, touch, event.shiftKey);
    else if (line) host.drawn(line, event.shiftKey);
    else host.missed();
  };

  const key = (event: KeyboardEvent): void => {
    if (!press) return;
    if (press.onMessage && isDrag(press) && COPY_KEYS.has(event.key))
      host.drag(last, event.type === "keydown");
    if (event.key !== "Escape") return;
    event.stopPropagation();
    finish();
  };

  surface.addEventListener("pointerdown", down, { signal });
  surface.addEventListener("pointermove", move, { signal });
  surface.addEventListener("pointerup", up, { signal });
  surface.addEventListener("pointercancel", () => finish(), { signal });
  surface.addEventListener("pointerleave", () => host.hover(null, null), { signal });
  // Without pointer capture, the canvas misses a release that happens outside it, so listen on the window too.
  window.addEventListener("pointerup", () => press && finish(), { signal });
  // A finger on a message must not scroll the page.
  surface.addEventListener("touchstart", (event) => press?.onMessage && event.preventDefault(), {
    signal,
    passive: false,
  });
  // Cancel touch moves while the user draws. Otherwise, Chromium treats a quick stroke as a scroll with momentum and
  // ignores the next tap.
  surface.addEventListener(
    "touchmove",
    (event) => press && !host.scrolls() && event.cancelable && event.preventDefault(),
    { signal, passive: false },
  );
  surface.addEventListener(
    "contextmenu",
    (event) => {
      // Only handle right clicks here. Long presses have their own timer, and the focused button handles the Menu key.
      const byMouse = event.button === 2 || event.ctrlKey;
      if (!byMouse || host.menu(host.toCanvasPoint(event), false, clientPoint(event)))
        event.preventDefault();
    },
    { signal },
  );
  window.addEventListener("keydown", key, { signal, capture: true });
  window.addEventListener("keyup", key, { signal, capture: true });

  const adapt = (): void => {
    surface.style.touchAction = host.scrolls() ? "pan-x pan-y" : "none";
    surface.style.cursor = cursor(host.tool(), null);
  };
  adapt();
  return {
    adapt,
    destroy() {
      finish();
      stop.abort();
    },
  };
}

function cursor(tool: Tool, target: Target | null): string {
  if (tool === "cut" || tool === "partition") return "crosshair";
  if (target) return target.type === "message" ? "grab" : "pointer";
  return tool === "direct" ? "crosshair" : "default";
}
