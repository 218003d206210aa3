/** The color of a share of slow searches, which is the same in every picture. */
import type { Hue } from "../../kit/index.ts";

export const slowHue = (percent: number): Hue =>
  percent <= 6 ? "good" : percent < 20 ? "warning" : "bad";
