import type { Taps } from "../store/taps.ts";

/** Tells the store of taps. A mouse's button and keys need no such care: their one event is the whole press. */
export function watchTaps(taps: Taps): void {
  // A quick tap never makes a button `:active` for a whole frame, so style sheets get a mark that lasts until the tap has its picture.
  let touched: Element | null = null;
  const unmark = (): void => touched?.removeAttribute("data-touched");
  const press = ({ pointerType, target }: PointerEvent): void => {
    // The next press must find everything done that the one before it asked for.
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
