/** An older name for `figureMetric`. */
export { figureMetric as liveFigure } from "./invariants.ts";
