/**
 * Decides what a click with the cut tool affects. Near either end of a link it cuts one direction, and in the middle it
 * cuts both.
 */
import type { Point } from "./geometry.ts";
import { nearestOn, type LinkPath } from "./link-paths.ts";

export interface CutTarget {
  readonly path: LinkPath;
  /** Which directions to cut. `there` is from the link's node `a` to its node `b`, and `back` is the reverse. */
  readonly way: "both" | "there" | "back";
}

/**
 * The minimum link length, in pixels, at which clicking near an end cuts just one direction. On shorter links, the ends
 * are too small to aim at.
 */
const MIN_ZONED_LENGTH = 72;

/**
 * Returns which directions of a link would be cut by a click at this point.
 * @param oneWay If true, picks only the direction that leaves the nearer node. The user holds Shift for this.
 */
export function cutTargetAt(path: LinkPath, at: Point, oneWay: boolean): CutTarget {
  const { pair } = path;
  if (!pair.there || !pair.back) return { path, way: pair.there ? "there" : "back" };
  const { t } = nearestOn(path, at);
  if (oneWay) return { path, way: t <= 0.5 ? "there" : "back" };
  if (path.length < MIN_ZONED_LENGTH || (t > 1 / 3 && t < 2 / 3)) return { path, way: "both" };
  return { path, way: t <= 0.5 ? "there" : "back" };
}

export function sameCutTarget(a: CutTarget | null, b: CutTarget | null): boolean {
  return a === b || (a !== null && b !== null && a.path === b.path && a.way === b.way);
}
