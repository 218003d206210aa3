/** Pans and zooms the range of simulated time that the diagram shows. */

/** A start time and a length, in simulated µs. */
export interface TimeRange {
  readonly from: number;
  readonly span: number;
}

/** The zoom limits, in simulated µs: from one millisecond across the full width to slightly more than the whole run. */
const SHORTEST = 1_000;
const LEAST_WHOLE = 5_000_000;
/** The playhead's position while the diagram follows it, as a fraction of the width. */
const NEAR_RIGHT = 0.82;

/** Returns a range that covers the run from the start to `end`. */
export function whole(end: number): TimeRange {
  return { from: 0, span: Math.max(end * 1.02, 1_000_000) };
}

/** Clamps a range to the zoom limits, and so that it starts no earlier than 0 and no later than the end of the run. */
export function bounded(stretch: TimeRange, end: number): TimeRange {
  const span = Math.min(
    Math.max(stretch.span, SHORTEST),
    Math.max(whole(end).span, LEAST_WHOLE) * 1.1,
  );
  const latest = Math.max(0, end - span * 0.2);
  return { from: Math.min(Math.max(0, stretch.from), latest), span };
}

/** Scales a range by `factor`, keeping the time `about` in place. A factor above 1 zooms out. */
export function zoomed(stretch: TimeRange, factor: number, about: number): TimeRange {
  const share = (about - stretch.from) / stretch.span;
  const span = Math.max(stretch.span * factor, SHORTEST);
  return { from: about - share * span, span };
}

export function panned(stretch: TimeRange, by: number): TimeRange {
  return { from: stretch.from + by, span: stretch.span };
}

/** Shifts a range only as far as needed to keep the playhead in view. During playback, it stays near the right edge. */
export function following(stretch: TimeRange, time: number): TimeRange {
  const share = (time - stretch.from) / stretch.span;
  if (share > NEAR_RIGHT) return { ...stretch, from: time - NEAR_RIGHT * stretch.span };
  if (share < 0) return { ...stretch, from: Math.max(0, time - 0.3 * stretch.span) };
  return stretch;
}

/** Centers a range on a time, unless that time is already comfortably in view. */
export function showing(stretch: TimeRange, time: number): TimeRange {
  const share = (time - stretch.from) / stretch.span;
  return share >= 0.04 && share <= 0.96
    ? stretch
    : { ...stretch, from: Math.max(0, time - 0.5 * stretch.span) };
}
