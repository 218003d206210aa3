import { useLayoutEffect, type RefObject } from "react";

/**
 * The font scales to try, largest first. The smallest keeps text readable on a projector (2.5% of the screen's height).
 */
const SIZES = [1, 0.9, 0.8, 0.7];

/**
 * Shrinks an element's text until it fits, because a lecturer with a presentation remote can't scroll. It sets the CSS
 * variable `--fit` to the font scale, and only while `on` is true.
 */
export function useFit(ref: RefObject<HTMLElement | null>, on: boolean): void {
  useLayoutEffect(() => {
    const box = ref.current;
    if (!box || !on) return;
    const fit = (): void => {
      for (const size of SIZES) {
        box.style.setProperty("--fit", String(size));
        if (box.scrollHeight <= box.clientHeight && box.scrollWidth <= box.clientWidth) return;
      }
    };
    fit();
    const content = new MutationObserver(fit);
    content.observe(box, { childList: true, characterData: true, subtree: true });
    window.addEventListener("resize", fit);
    return () => {
      content.disconnect();
      window.removeEventListener("resize", fit);
      box.style.removeProperty("--fit");
    };
  }, [ref, on]);
}
