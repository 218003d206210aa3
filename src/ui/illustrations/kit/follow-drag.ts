import type { PointerEvent as ReactPointerEvent } from "react";

interface DragListeners {
  /** Receives the pointer's position in the window. */
  move(at: DOMPoint): void;
  /** Called once. `isDropped` is false if Escape or the browser canceled the drag. */
  end(isDropped: boolean): void;
}

/** Follows a pointer until it's released. It listens on the window, because a redraw can replace the dragged element. */
export function followDrag({ pointerId }: ReactPointerEvent, listeners: DragListeners): void {
  const stop = new AbortController();
  const options = { signal: stop.signal, capture: true };
  const end = (isDropped: boolean): void => {
    stop.abort();
    listeners.end(isDropped);
  };
  const on = (type: `pointer${"move" | "up" | "cancel"}`, react: (at: DOMPoint) => void) =>
    window.addEventListener(
      type,
      (event) => event.pointerId === pointerId && react(new DOMPoint(event.clientX, event.clientY)),
      options,
    );
  on("pointermove", (at) => listeners.move(at));
  on("pointerup", () => end(true));
  on("pointercancel", () => end(false));
  window.addEventListener(
    "keydown",
    (event) => {
      if (event.key !== "Escape") return;
      event.stopPropagation();
      end(false);
    },
    options,
  );
}
