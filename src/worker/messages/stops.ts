/** Functions that compute which runs a scene plays and when its beats end, re-exported for the page. */
export { findStopTimes, splitIntoSegments, type SceneSegment } from "../../sdk/teaching/stops.ts";
