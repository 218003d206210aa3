/** Computes the layout of the space-time diagram, in CSS pixels. */
import type { TimeRange } from "./time-range.ts";

export interface Layout {
  readonly width: number;
  readonly height: number;
  /** The left and right edges of the area that scrolls with time. */
  readonly left: number;
  readonly right: number;
  /** The y-coordinate of the row of interventions and verdicts. */
  readonly handsY: number;
  /** The top and bottom edges of the area that holds the timelines. */
  readonly top: number;
  readonly bottom: number;
  /** The y-coordinate of each node's timeline, in manifest order. `pitch` is the distance between timelines. */
  readonly tracks: readonly number[];
  readonly pitch: number;
  /** The thickness of a state band. */
  readonly band: number;
}

export const AXIS = 24;
const HANDS = 22;
const LEAST_PITCH = 15;
const MAX_PITCH = 56;

/** Returns the minimum height, in pixels, at which this many timelines can be told apart. */
export function leastHeight(nodes: number): number {
  return HANDS + AXIS + nodes * LEAST_PITCH;
}

export function layOut(ids: readonly string[], width: number, height: number): Layout {
  const longest = ids.reduce((most, id) => Math.max(most, id.length), 2);
  const top = HANDS;
  const bottom = height - AXIS;
  const pitch = Math.min(MAX_PITCH, (bottom - top) / (Math.max(1, ids.length) + 0.2));
  // If there is spare room, center the timelines instead of spreading them out.
  const first = top + (bottom - top - pitch * ids.length) / 2 + pitch * 0.5;
  return {
    width,
    height,
    left: Math.min(width * 0.3, 26 + longest * 8.5),
    right: width - 14,
    handsY: HANDS / 2 + 1,
    top,
    bottom,
    tracks: ids.map((_, i) => first + pitch * i),
    pitch,
    band: Math.max(4, Math.min(10, pitch * 0.28)),
  };
}

/** Returns the x-coordinate of a time in simulated µs. */
export function xOf(layout: Layout, stretch: TimeRange, time: number): number {
  return layout.left + ((time - stretch.from) / stretch.span) * (layout.right - layout.left);
}

export function timeAt(layout: Layout, stretch: TimeRange, x: number): number {
  return stretch.from + ((x - layout.left) / (layout.right - layout.left)) * stretch.span;
}
