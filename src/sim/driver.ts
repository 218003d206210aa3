import type { Engine } from "./engine.ts";

/** What a run uses to advance its world: the engine, or the scenario's own `player`. */
export type Driver = Pick<
  Engine,
  "world" | "breakReason" | "start" | "next" | "idle" | "apply" | "hash"
>;

/** The error message for an intervention in a scenario that has a `player`. */
export const UNCHANGEABLE = "this is a recording of a real system, so it cannot be changed";
