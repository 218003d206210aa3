/** Functions that compute which runs a scene plays and when its beats end, re-exported for the page. */
export { stopsOf, stretchesOf, type SceneSegment } from "../../sdk/teaching/stops.ts";
