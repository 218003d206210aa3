/** Recognizes the lines that a mouse, a pen, or a finger draws on an element whose parts take ordinary clicks. */
import { distance, MIN_STROKE, type Point } from "../../../illustrations/kit/strokes.ts";

interface LineHandlers {
  /** Called with the points so far, in client coordinates, and with null when the line is finished or canceled. */
  stroke(points: readonly Point[] | null): void;
  /** Called when the user finishes a line, before the last call to `stroke`. */
  drawn(shift: boolean): void;
}

/** Listens until the returned function is called. A press remains a click until it has moved far enough for a line. */
export function listenForLines(surface: HTMLElement, handlers: LineHandlers): () => void {
  let press: { readonly id: number; readonly points: Point[] } | null = null;
  /** Whether the pointer that is down, or has just come up, drew a line. */
  let isLine = false;
  const stop = new AbortController();
  const { signal } = stop;

  const finish = (): void => {
    press = null;
    handlers.stroke(null);
  };

  const down = (event: PointerEvent): void => {
    // A second finger cancels the line.
    if (!event.isPrimary || event.button !== 0) return finish();
    isLine = false;
    press = { id: event.pointerId, points: [{ x: event.clientX, y: event.clientY }] };
  };

  const move = ({ pointerId, clientX: x, clientY: y }: PointerEvent): void => {
    if (press?.id !== pointerId) return;
    const { points } = press;
    if (distance({ x, y }, points.at(-1)!) < 2) return;
    points.push({ x, y });
    if (!isLine && distance({ x, y }, points[0]!) < MIN_STROKE) return;
    // Capturing the pointer any earlier would take the click away from the part under it.
    if (!isLine) surface.setPointerCapture(pointerId);
    isLine = true;
    handlers.stroke([...points]);
  };

  const up = ({ pointerId, shiftKey }: PointerEvent): void => {
    if (press?.id === pointerId && isLine) handlers.drawn(shiftKey);
    finish();
    // The browser sends its click right after this event.
    setTimeout(() => (isLine &&= press !== null));
  };

  const key = (event: KeyboardEvent): void => {
    if (!press || event.key !== "Escape") return;
    event.stopPropagation();
    finish();
  };

  surface.addEventListener("pointerdown", down, { signal });
  window.addEventListener("pointermove", move, { signal });
  window.addEventListener("pointerup", up, { signal });
  window.addEventListener("pointercancel", finish, { signal });
  window.addEventListener("keydown", key, { signal, capture: true });
  surface.addEventListener("contextmenu", finish, { signal });
  // A loop can end on the node where it began, and that isn't a click.
  surface.addEventListener("click", (event) => isLine && event.stopPropagation(), {
    signal,
    capture: true,
  });
  // Without this, Chromium treats a quick line as a scroll with momentum and ignores the next tap.
  surface.addEventListener(
    "touchmove",
    (event) => isLine && event.cancelable && event.preventDefault(),
    { signal, passive: false },
  );
  return () => stop.abort();
}
