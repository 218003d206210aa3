/** Pans and zooms the range of simulated time that the diagram shows. */

/** A start time and a length, in simulated µs. */
export interface TimeRange {
  readonly from: number;
  readonly span: number;
}

/** The shortest time range that the user can zoom in to, in simulated µs. */
const SHORTEST = 1_000;
/** The user can zoom out to at least this time range, in simulated µs, even if the run is shorter. */
const LEAST_WHOLE = 5_000_000;
/** The playhead's position while the diagram follows it, as a fraction of the width. */
const NEAR_RIGHT = 0.82;

/** Returns a range that covers the run from the start to `end`. */
export function whole(end: number): TimeRange {
  return { from: 0, span: Math.max(end * 1.02, 1_000_000) };
}

/** Clamps a range's length to the zoom limits, and keeps its start between time 0 and the end of the run. */
export function bounded(range: TimeRange, end: number): TimeRange {
  const span = Math.min(
    Math.max(range.span, SHORTEST),
    Math.max(whole(end).span, LEAST_WHOLE) * 1.1,
  );
  const latest = Math.max(0, end - span * 0.2);
  return { from: Math.min(Math.max(0, range.from), latest), span };
}

/** Scales a range by `factor`, keeping the time `about` in place. A factor above 1 zooms out. */
export function zoomed(range: TimeRange, factor: number, about: number): TimeRange {
  const fraction = (about - range.from) / range.span;
  const span = Math.max(range.span * factor, SHORTEST);
  return { from: about - fraction * span, span };
}

export function panned(range: TimeRange, by: number): TimeRange {
  return { from: range.from + by, span: range.span };
}

/** Shifts a range just enough to keep the playhead in view. During playback, the playhead stays near the right edge. */
export function following(range: TimeRange, time: number): TimeRange {
  const fraction = (time - range.from) / range.span;
  if (fraction > NEAR_RIGHT) return { ...range, from: time - NEAR_RIGHT * range.span };
  if (fraction < 0) return { ...range, from: Math.max(0, time - 0.3 * range.span) };
  return range;
}

/** Centers a range on a time, unless that time is already comfortably in view. */
export function showing(range: TimeRange, time: number): TimeRange {
  const fraction = (time - range.from) / range.span;
  return fraction >= 0.04 && fraction <= 0.96
    ? range
    : { ...range, from: Math.max(0, time - 0.5 * range.span) };
}
