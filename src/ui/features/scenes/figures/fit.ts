/** Decides how a close-up and the room around it adapt to each other. Lengths are in CSS pixels. */

const MAX_GROWTH = 1.3;

/** Returns the factor by which a figure can grow inside a box: from 1 to `most`, in steps of 0.1. */
export function growthOf(
  figure: Pick<HTMLElement, "offsetWidth" | "offsetHeight">,
  box: Pick<HTMLElement, "clientWidth" | "clientHeight">,
  most = MAX_GROWTH,
): number {
  const fits = Math.min(
    box.clientWidth / figure.offsetWidth,
    box.clientHeight / figure.offsetHeight,
  );
  return fits > 1 ? Math.min(most, Math.floor(10 * fits) / 10) : 1;
}

/** A short board gets 34% of the stage's height, and a tall one gets 42% (`Board.module.css`). */
export type BoardSize = "short" | "tall";

/**
 * Returns the size of a board whose close-up needs the fraction `share` of the stage's height. A board keeps its
 * `current` size, so that the nodes hold still, unless the close-up has outgrown it by so much that it's hard to read.
 */
export function boardSize(share: number, current: string | undefined): BoardSize {
  return current !== "tall" && share < (current ? 0.42 : 0.33) ? "short" : "tall";
}
