import { useEffect, useRef, type RefObject } from "react";

/** The most of the pane's height that the previous step's text may take. */
const MAX_SHARE = 0.4;

/**
 * Keeps a pane scrolled to its current text, on which the returned ref goes. The previous step's text stays in view above
 * it if both fit, and otherwise it's out of view, so that no paragraph is cut in half.
 *
 * @param position Changes whenever the current text is replaced.
 */
export function usePaneScroll(
  pane: RefObject<HTMLElement | null>,
  position: unknown,
): RefObject<HTMLDivElement | null> {
  const current = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const [box, text] = [pane.current, current.current];
    if (!box || !text) return;
    const earlier = text.previousElementSibling;
    const scroll = (): void => {
      const padding = Number.parseFloat(getComputedStyle(box).paddingTop);
      const room = box.clientHeight - 2 * padding;
      text.style.minHeight = "0";
      const previous = earlier?.lastElementChild as HTMLElement | null | undefined;
      const needed = previous ? text.offsetTop - previous.offsetTop : 0;
      // Figures and replies arrive later, so their height isn't known yet.
      const grows = text.querySelector("figure, ol, [data-loading-figure]");
      const fits = !grows && needed <= Math.min(MAX_SHARE * room, room - text.offsetHeight);
      const shown = fits ? needed : 0;
      text.style.minHeight = earlier ? `calc(100% - ${shown}px)` : "";
      box.scrollTo(0, text.offsetTop - shown - padding);
    };
    scroll();
    // Without earlier text, a resize moves nothing, and scrolling again would lose the learner's place.
    if (!earlier) return;
    const observer = new ResizeObserver(scroll);
    for (const element of [box, earlier]) observer.observe(element);
    return () => observer.disconnect();
  }, [pane, position]);
  return current;
}
