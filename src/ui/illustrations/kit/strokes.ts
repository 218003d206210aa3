/** Re-exports the canvas's geometry for drawn lines, so that a line splits an illustration in the same way. */
export { distance, type Box, type Point } from "../../canvas/geometry.ts";
export { splitLine } from "../../canvas/gesture-lines.ts";
export { extensions, MIN_STROKE, splitBy } from "../../canvas/stroke.ts";
