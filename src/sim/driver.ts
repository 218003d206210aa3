import type { Engine } from "./engine.ts";

/**
 * The object that advances a run step by step. It is usually the simulation engine, but a scenario that plays back a
 * recording supplies its own through `player`.
 */
export type Driver = Pick<
  Engine,
  "world" | "breakReason" | "start" | "next" | "idle" | "apply" | "hash"
>;

/** The error message shown when the user tries to intervene in a recording of a real system. */
export const UNCHANGEABLE = "this is a recording of a real system, so it cannot be changed";
