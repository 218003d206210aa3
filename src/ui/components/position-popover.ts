import {
  autoUpdate,
  computePosition,
  flip,
  inline,
  offset,
  shift,
  size,
  type Middleware,
  type ReferenceElement,
} from "@floating-ui/dom";

/** The space between a popover and its anchor, in CSS pixels. */
const GAP = 6;
/** The minimum space between a popover and the edge of the window, in CSS pixels. */
const MARGIN = 12;

/** A point in client coordinates. */
interface Point {
  readonly x: number;
  readonly y: number;
}

/**
 * Keeps an open popover next to its anchor and inside the window, even when the page scrolls or an element resizes.
 *
 * If the anchor is an element, the popover opens below it, or above it if there is more room there. A tall popover
 * scrolls instead of covering the element. If the anchor is a point, the popover opens to the lower right and may cover
 * the point to fit.
 *
 * The first position is set in a microtask, so call this from a layout effect to have it ready before the next paint.
 * The popover needs `position: fixed` and `inset: auto`. Import this file only from code that loads lazily, because
 * Floating UI is too large for the initial bundle.
 *
 * @param isBeside Opens it to the left of an element if there is room, so that it doesn't cover the next one in a list.
 * @returns a function that stops the updates.
 */
export function positionPopover(
  popover: HTMLElement,
  anchor: Element | Point,
  isBeside = false,
): () => void {
  const { style } = popover;
  const reference: ReferenceElement =
    anchor instanceof Element
      ? anchor
      : { getBoundingClientRect: () => new DOMRect(anchor.x, anchor.y) };
  const middleware: Middleware[] =
    anchor instanceof Element
      ? [
          inline(),
          offset(GAP),
          // Limit the height to the space above or below the anchor, whichever is larger. If the popover always shrank
          // to fit its current side, it would never flip to the other side.
          size({
            padding: MARGIN,
            apply({ availableHeight, rects }) {
              const roomAbove = rects.reference.y - GAP - MARGIN;
              style.maxHeight = `${Math.max(0, availableHeight, roomAbove)}px`;
            },
          }),
          flip({
            padding: MARGIN,
            crossAxis: false,
            flipAlignment: false,
            ...(isBeside && { fallbackPlacements: ["bottom-start", "top-start"] }),
          }),
          shift({ padding: MARGIN }),
        ]
      : [offset({ mainAxis: GAP, crossAxis: GAP }), shift({ padding: MARGIN, crossAxis: true })];

  const update = async (): Promise<void> => {
    const { x, y } = await computePosition(reference, popover, {
      strategy: "fixed",
      placement: isBeside ? "left-start" : "bottom-start",
      middleware,
    });
    Object.assign(style, { left: `${x}px`, top: `${y}px` });
  };

  // A position or a height left over from the last opening would distort the popover's measured size.
  Object.assign(style, { left: "0", top: "0", maxHeight: "" });
  return autoUpdate(reference, popover, () => void update());
}
