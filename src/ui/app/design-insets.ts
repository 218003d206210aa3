import type { Insets } from "../canvas/scene.ts";

const ROOMY = { top: 72, bottom: 36 };
const COMPACT = { top: 56, bottom: 24 };

/** Returns the height that the metrics and the gesture hint cover on a design's canvas, in CSS pixels. */
export function designInsets(phone: boolean): Insets {
  return phone ? COMPACT : ROOMY;
}
