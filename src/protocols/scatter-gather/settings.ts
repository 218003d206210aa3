/** The rules’ ids, and the knobs as numbers. */
import { numberOf, type Micros, type Settings } from "#sdk";

/** Off: each shard is asked once. */
export const HEDGE = "hedge";
/** Off: the root waits for all shards, however long that takes. */
export const DEADLINE = "deadline";
/** Off: the root counts answers, even two for the same shard. */
export const COUNT_ONCE = "count-once";

/** `fanOut`: how many shards a search needs. `slow`: the probability of a slow answer. */
export const tuning = ({ parameters }: Settings) => ({
  servers: numberOf(parameters["servers"]),
  fanOut: Math.min(numberOf(parameters["servers"]), numberOf(parameters["fan-out"]) || Infinity),
  slow: numberOf(parameters["slow"]),
});

/** In local µs from the start of a search. */
export const timeTo = (what: "hedge" | "deadline", { parameters }: Settings): Micros =>
  numberOf(parameters[`${what}-after`]);

/** The root starts its deadline timer when the hedge delay ends, so the hedge delay has to end first. */
export const validateSettings = (settings: Settings): string | null =>
  timeTo("hedge", settings) < timeTo("deadline", settings)
    ? null
    : `hedge-after (${settings.parameters["hedge-after"]}) must be shorter than deadline-after (${settings.parameters["deadline-after"]})`;
