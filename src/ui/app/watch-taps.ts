import type { Taps } from "../store/taps.ts";

/**
 * Reports touch events to `taps`, which postpones other rendering until the page has responded to a tap. Mouse and
 * keyboard input don't need this.
 */
export function watchTaps(taps: Taps): void {
  // A quick tap is too short for a button's `:active` style to be painted. Instead, mark the button with `data-touched`
  // until the page has painted its response.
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
