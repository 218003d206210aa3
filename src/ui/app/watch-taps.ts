import type { Taps } from "../store/taps.ts";

/**
 * Reports touch events to `taps`. The mouse and the keyboard need no such handling, because a press is a single event.
 */
export function watchTaps(taps: Taps): void {
  // A quick tap never makes a button `:active` for a full frame, so set an attribute for CSS that lasts until the
  // response is painted.
  let touched: Element | null = null;
  const unmark = (): void => touched?.removeAttribute("data-touched");
  const press = ({ pointerType, target }: PointerEvent): void => {
    // Finish the work deferred by the previous press before handling this one.
    taps.end();
    unmark();
    touched =
      pointerType === "touch" && target instanceof Element ? target.closest("button") : null;
    touched?.setAttribute("data-touched", "");
  };
  const lift = ({ pointerType }: PointerEvent): void => {
    if (pointerType !== "touch") return;
    taps.lifted();
    taps.after(unmark);
  };
  window.addEventListener("pointerdown", press, true);
  window.addEventListener("pointerup", lift, true);
  window.addEventListener("pointercancel", unmark, true);
  window.addEventListener("click", () => taps.clicked(), true);
  window.addEventListener("keydown", () => taps.end(), true);
}
