import { useEffect, useRef, type RefObject } from "react";

/**
 * Keeps a pane scrolled to its current text, on which the returned ref goes. That text always starts at the top of the
 * pane, and the earlier text is above it, out of view.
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
    const scroll = (): void =>
      box.scrollTo(0, text.offsetTop - Number.parseFloat(getComputedStyle(box).paddingTop));
    scroll();
    // On a phone, the stage can scroll along with the pane.
    box.parentElement!.scrollTo(0, 0);
    const earlier = text.previousElementSibling;
    // Without earlier text, a resize moves nothing, and scrolling again would lose the learner's place.
    if (!earlier) return;
    const observer = new ResizeObserver(scroll);
    for (const element of [box, earlier]) observer.observe(element);
    return () => observer.disconnect();
  }, [pane, position]);
  return current;
}
