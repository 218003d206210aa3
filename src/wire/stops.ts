/** Which runs a scene plays, and when its beats end, from a run's rows. */
export { stopsOf, stretchesOf, type Stretch } from "../sdk/teaching/stops.ts";
