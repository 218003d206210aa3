/** The maximum number of canvas pixels per CSS pixel. */
const MAX_RATIO = 3;
/**
 * The pixel ratio that a slow device uses during animation. The lower resolution isn't noticeable in motion, and it
 * takes a third of the work.
 */
const SLOW_RATIO = 1.5;

/** Returns the canvas's pixel ratio, given the screen's own ratio and whether a slow device is animating. */
export function pixelRatio(screen: number, slow: boolean): number {
  return Math.min(screen, slow ? SLOW_RATIO : MAX_RATIO);
}
