import type { Tone } from "./view.ts";

/** A picture of numbers: series over one pair of axes. */
export interface Plot {
  readonly id: string;
  readonly title: string;
  readonly x: Axis;
  readonly y: Axis;
  readonly series: readonly Series[];
}

export interface Axis {
  readonly label: string;
  /** `%`: values are percentages, 0 to 100. `ms`: simulated milliseconds. `s`: simulated seconds; a scene shows its own span of them. */
  readonly unit: "%" | "ms" | "s" | "";
  /** Where it begins and ends, if not with what is shown. */
  readonly from?: number;
  readonly to?: number;
  /** What stands at 0, 1, 2, …, where the axis counts things that have names: servers. */
  readonly names?: readonly string[];
}

export interface Series {
  readonly id: string;
  readonly label: string;
  /** What this run has shown, or what a paper or a formula says. */
  readonly kind: "measured" | "published";
  readonly shape: "line" | "steps" | "points" | "bars";
  /** Where it counts what has a colour on the stage: that colour. */
  readonly tone?: Tone;
  /** In the order of x; at most some hundreds. */
  readonly points: readonly (readonly [x: number, y: number])[];
}
