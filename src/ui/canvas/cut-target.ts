/** Decides what the cut tool targets: one direction near either end of a link, or both directions in the middle. */
import type { Point } from "./geometry.ts";
import { nearestOn, type LinkPath } from "./link-paths.ts";

export interface CutTarget {
  readonly path: LinkPath;
  /** `there`: from a to b; `back`: from b to a. */
  readonly way: "both" | "there" | "back";
}

/** A link shorter than this, in pixels, is too short to divide into three target zones. */
const MIN_ZONED_LENGTH = 72;

/**
 * Returns the direction or directions of a link that a cut at this point would affect.
 * @param oneWay Picks the direction from the nearer end even in the middle of the link, as when Shift is down.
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
