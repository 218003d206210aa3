/** Curves, as meters give them. */
export type { Axis, Plot, Series } from "../../sdk/view/plot.ts";
