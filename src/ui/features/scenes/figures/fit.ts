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

/** The most that a board gets of the stage, in percent. `Board.module.css` sets the least. */
const MAX_SHARE = 42;

/**
 * Returns the percentage of the stage for a board whose figure needs `needed` percent. A board keeps its `current`
 * share, so that the nodes hold still, unless the figure has outgrown it.
 */
export function boardShare(needed: number, current = 0): number {
  if (needed < current) return current;
  // A figure that has grown once is likely to grow again.
  return current > 0 ? MAX_SHARE : Math.min(MAX_SHARE, Math.ceil(needed) + 3);
}
