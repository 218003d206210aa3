/**
 * Re-exports two functions for the page. One splits a lesson scene into the runs that it plays, and the other finds
 * when each of the scene's steps (beats) ends.
 */
export { findStopTimes, splitIntoSegments, type SceneSegment } from "../../sdk/teaching/stops.ts";
