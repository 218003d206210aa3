import { useLayoutEffect, useRef, useState, type RefObject } from "react";

/**
 * Measures the element that gets the returned ref. The first measurement happens before the browser paints, so a figure
 * never flashes at the wrong size. It's repeated whenever the element or the board around it changes size.
 *
 * `measure` must keep its identity between renders. `initial` is the value until the element exists.
 */
export function useMeasurement<E extends Element, T>(
  measure: (element: E, board: Element | null) => T,
  initial: T,
): [RefObject<E | null>, T] {
  const ref = useRef<E>(null);
  const [value, setValue] = useState(initial);
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return;
    const board = element.closest("[data-board] [data-key-figure]");
    const update = (): void => setValue(measure(element, board));
    update();
    const observer = new ResizeObserver(update);
    observer.observe(element);
    if (board) observer.observe(board);
    return () => observer.disconnect();
  }, [measure]);
  return [ref, value];
}

const widthOf = (element: Element): number => element.clientWidth;

/** Returns a ref for an element, and the element's width in CSS pixels, which is 0 until it has been measured. */
export function useWidth() {
  return useMeasurement<HTMLDivElement, number>(widthOf, 0);
}

/** Returns an element's font size in CSS pixels. */
export function fontSizeOf(element: Element): number {
  return Number.parseFloat(getComputedStyle(element).fontSize);
}
