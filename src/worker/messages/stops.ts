/** Which runs a scene plays, and when its beats end, from a run's rows. */
export { stopsOf, stretchesOf, type SceneSegment } from "../../sdk/teaching/stops.ts";
