/** The IDs of the rules, and functions that read the parameters as numbers. */
import { numberOf, type Micros, type Settings } from "#sdk";

/** Without this rule, the root queries only one replica of each shard. */
export const HEDGE = "hedge";
/** Without this rule, the root waits for every shard, however long that takes. */
export const DEADLINE = "deadline";
/** Without this rule, the root counts every response, even a second one for the same shard. */
export const COUNT_ONCE = "count-once";

/** Returns the number of leaves, the number of shards that a search needs, and the probability of a slow response. */
export const tuning = ({ parameters }: Settings) => ({
  servers: numberOf(parameters["servers"]),
  fanOut: Math.min(numberOf(parameters["servers"]), numberOf(parameters["fan-out"]) || Infinity),
  slow: numberOf(parameters["slow"]),
});

/** Returns the time from the start of a search to the hedge or the deadline, in µs on the root's clock. */
export const timeTo = (what: "hedge" | "deadline", { parameters }: Settings): Micros =>
  numberOf(parameters[`${what}-after`]);

/** The root starts its deadline timer when the hedge delay ends, so the hedge delay has to end first. */
export const validateSettings = (settings: Settings): string | null =>
  timeTo("hedge", settings) < timeTo("deadline", settings)
    ? null
    : `hedge-after (${settings.parameters["hedge-after"]}) must be shorter than deadline-after (${settings.parameters["deadline-after"]})`;
