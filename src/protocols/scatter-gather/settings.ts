/** The rules’ ids, and the knobs as numbers. */
import { parseDuration, type Micros, type Settings } from "#sdk";

/** Off: each shard is asked once. */
export const HEDGE = "hedge";
/** Off: the root waits for all shards, however long that takes. */
export const DEADLINE = "deadline";
/** Off: the root counts answers, even two for the same shard. */
export const COUNT_ONCE = "count-once";

/** `fanOut`: how many shards a search needs. `slow`: the probability of a slow answer. */
export const tuning = ({ parameters }: Settings) => ({
  servers: Number(parameters["servers"]),
  fanOut: Math.min(Number(parameters["servers"]), Number(parameters["fan-out"]) || Infinity),
  slow: Number.parseFloat(parameters["slow"]!) / 100,
});

/** In local µs from the start of a search. */
export const timeTo = (what: "hedge" | "deadline", { parameters }: Settings): Micros =>
  parseDuration(parameters[`${what}-after`]!)!;
