/** The plot types that metrics return, re-exported for the page. */
export type { Axis, Plot, Series } from "../../sdk/view/plot.ts";
