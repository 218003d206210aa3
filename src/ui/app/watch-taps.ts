import type { Taps } from "../store/taps.ts";

/** The limits of a plain tap, in CSS pixels and wall ms. The browser decides what any other touch means. */
const TAP = { distance: 8, duration: 300 };
/** A touch this soon after scrolling may only be stopping it, in wall ms. */
const SCROLL_END = 100;

/**
 * Reports touch events to `taps`, which postpones other rendering until the page has responded to a tap. Mouse and
 * keyboard input don't need this.
 */
export function watchTaps(taps: Taps): void {
  // A quick tap is too short for a control's `:active` style to be painted. Instead, mark the control with `data-touched`
  // until the page has painted its response.
  let touched: Element | null = null;
  let pressed: PointerEvent | null = null;
  let scrolledAt = -Infinity;
  let wasDrag = false;
  const unmark = (): void => touched?.removeAttribute("data-touched");
  const press = (event: PointerEvent): void => {
    const { pointerType, target } = (pressed = event);
    // Finish the work deferred by the previous press before handling this one.
    taps.end();
    unmark();
    touched =
      pointerType === "touch" && target instanceof Element ? target.closest("button, label") : null;
    if (!touched) return;
    touched.setAttribute("data-touched", "");
    taps.pressed();
  };
  const lift = ({ pointerType }: PointerEvent): void => {
    if (pointerType !== "touch") return;
    taps.lifted();
    taps.after(unmark);
  };
  // Before it clicks, the browser imitates a mouse that moves to the control and presses it, and updates the hover
  // styles and the focus. On a slow phone, that takes longer than a frame, so this clicks the control directly.
  const click = (event: TouchEvent): void => {
    if (!pressed?.isPrimary) return;
    const { target, timeStamp } = event;
    const { clientX, clientY } = event.changedTouches[0]!;
    const followsDrag = wasDrag;
    wasDrag = Math.hypot(clientX - pressed.clientX, clientY - pressed.clientY) >= TAP.distance;
    // A touch that has turned into a scroll has lost its mark.
    if (!event.cancelable || !touched?.hasAttribute("data-touched")) return;
    const isPlain =
      !wasDrag &&
      timeStamp - pressed.timeStamp < TAP.duration &&
      pressed.timeStamp - scrolledAt > SCROLL_END;
    if (!isPlain) return;
    // If something else has the focus, the browser must take it away, for example to close the keyboard.
    const mustMoveFocus = ![document.body, touched].includes(document.activeElement!);
    if (target instanceof HTMLInputElement && target.type === "radio") {
      event.preventDefault();
      taps.clicked();
      // Checking a radio button restyles its group, so that waits for the paint.
      taps.after(() => target.click());
    } else if (touched.matches("button:enabled") && (!mustMoveFocus || followsDrag)) {
      event.preventDefault();
      // After a quick drag, Chrome would ignore the tap, as if it only stopped a fling.
      if (mustMoveFocus) (touched as HTMLElement).focus({ preventScroll: true });
      const init = { bubbles: true, cancelable: true, detail: 1, clientX, clientY };
      touched.dispatchEvent(new MouseEvent("click", init));
    }
  };
  window.addEventListener("touchend", click, true);
  window.addEventListener("scroll", ({ timeStamp }) => (scrolledAt = timeStamp), true);
  window.addEventListener("pointerdown", press, true);
  window.addEventListener("pointerup", lift, true);
  window.addEventListener("pointercancel", unmark, true);
  window.addEventListener("click", () => taps.clicked(), true);
  window.addEventListener("keydown", () => taps.end(), true);
}
