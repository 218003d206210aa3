/**
 * Re-exports for the page the functions that compute which runs a lesson scene plays and when each of its steps (beats)
 * ends.
 */
export { findStopTimes, splitIntoSegments, type SceneSegment } from "../../sdk/teaching/stops.ts";
