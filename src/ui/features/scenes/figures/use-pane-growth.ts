import { useLayoutEffect, useRef, type RefObject } from "react";
import { growthOf } from "./fit.ts";

/** The fraction of the pane's height that an enlarged figure may take. */
const MAX_HEIGHT = 0.3;

/**
 * Enlarges a figure's font by up to the factor `most` if it's in a lesson's pane and has room there. The returned ref goes on
 * an element that is as wide as its content. A figure that had to shrink again stays smaller, so that it doesn't pulse.
 */
export function usePaneGrowth<E extends HTMLElement>(most: number): RefObject<E | null> {
  const ref = useRef<E>(null);
  const growth = useRef<number>(undefined);
  useLayoutEffect(() => {
    const element = ref.current!;
    const pane = element.closest("aside[data-brief]");
    if (!pane || growth.current === 1) return;
    const { clientWidth } = element.parentElement!;
    const clientHeight = MAX_HEIGHT * pane.clientHeight;
    const fits = element.offsetWidth < clientWidth && element.offsetHeight <= clientHeight;
    if (growth.current && fits) return;
    element.style.fontSize = "";
    // Cards keep their size while the run plays, which would hide how small they can be.
    for (const card of element.querySelectorAll<HTMLElement>("[data-card]"))
      Object.assign(card.style, { minWidth: "", minHeight: "" });
    growth.current = growthOf(element, { clientWidth, clientHeight }, growth.current ?? most);
    element.style.fontSize = `${growth.current}em`;
  });
  return ref;
}
