import type { Tone } from "./view.ts";

/** A chart with one or more series on a shared pair of axes. */
export interface Plot {
  readonly id: string;
  readonly title: string;
  readonly x: Axis;
  readonly y: Axis;
  readonly series: readonly Series[];
  /** A sentence shown with the plot. If a computed series is left out, it names the assumption that fails. */
  readonly note?: string;
  /** Whether there is no recent data behind the plot. `readPlots` sets this; metrics don't. */
  readonly stale?: boolean;
}

export interface Axis {
  readonly label: string;
  /**
   * The axis's unit. `%` is a percentage from 0 to 100, and `ms` and `s` are simulated time. In a lesson's scene, an
   * axis in seconds covers the scene's whole duration.
   */
  readonly unit: "%" | "ms" | "s" | "";
  /** The axis range. Defaults to the range of the data. */
  readonly from?: number;
  readonly to?: number;
  /** Labels for the values 0, 1, 2, … on a categorical axis, such as server names. */
  readonly names?: readonly string[];
}

export interface Series {
  readonly id: string;
  readonly label: string;
  /** Whether the data was measured in this run or comes from a paper or formula. */
  readonly kind: "measured" | "published";
  readonly shape: "line" | "steps" | "points" | "bars";
  /** The series color. Set it to match the canvas if the series describes something drawn there. */
  readonly tone?: Tone;
  /** The points, sorted by x. Keep them to a few hundred. */
  readonly points: readonly (readonly [x: number, y: number])[];
}
