import { useLayoutEffect, type RefObject } from "react";

/** The font scales to try. At the smallest, text is still 2.5% of a projector screen's height. */
const SIZES = [1, 0.9, 0.8, 0.7];

/**
 * While `on` is true, shrinks the element's text until it fits, by setting the CSS variable `--fit` to a font scale. A
 * lecturer with a presentation remote can't scroll.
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
