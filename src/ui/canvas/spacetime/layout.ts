/** Computes the layout of the space-time diagram, in CSS pixels. */
import type { TimeRange } from "./time-range.ts";

export interface Layout {
  readonly width: number;
  readonly height: number;
  /** The left and right edges of the area that scrolls with time. */
  readonly left: number;
  readonly right: number;
  /**
   * The y-coordinate of the row above the timelines, which shows user interventions and the results of guarantee
   * checks.
   */
  readonly interventionsY: number;
  /** The top and bottom edges of the area that holds the timelines. */
  readonly top: number;
  readonly bottom: number;
  /** The y-coordinate of each node's timeline, in manifest order. `pitch` is the distance between timelines. */
  readonly tracks: readonly number[];
  readonly pitch: number;
  /** The thickness of the colored band that shows a node's state along its timeline. */
  readonly band: number;
}

export const AXIS = 24;
const INTERVENTIONS_HEIGHT = 22;
const MIN_PITCH = 15;
const MAX_PITCH = 56;

/** Returns the minimum height, in pixels, at which this many timelines can be told apart. */
export function minHeight(nodes: number): number {
  return INTERVENTIONS_HEIGHT + AXIS + nodes * MIN_PITCH;
}

export function layOut(ids: readonly string[], width: number, height: number): Layout {
  const longest = ids.reduce((most, id) => Math.max(most, id.length), 2);
  const top = INTERVENTIONS_HEIGHT;
  const bottom = height - AXIS;
  const pitch = Math.min(MAX_PITCH, (bottom - top) / (Math.max(1, ids.length) + 0.2));
  // If there is spare room, center the timelines instead of spreading them out.
  const first = top + (bottom - top - pitch * ids.length) / 2 + pitch * 0.5;
  return {
    width,
    height,
    left: Math.min(width * 0.3, 26 + longest * 8.5),
    right: width - 14,
    interventionsY: INTERVENTIONS_HEIGHT / 2 + 1,
    top,
    bottom,
    tracks: ids.map((_, i) => first + pitch * i),
    pitch,
    band: Math.max(4, Math.min(10, pitch * 0.28)),
  };
}

/** Returns the x-coordinate of a time in simulated µs. */
export function timeToX(layout: Layout, range: TimeRange, time: number): number {
  return layout.left + ((time - range.from) / range.span) * (layout.right - layout.left);
}

export function xToTime(layout: Layout, range: TimeRange, x: number): number {
  return range.from + ((x - layout.left) / (layout.right - layout.left)) * range.span;
}
