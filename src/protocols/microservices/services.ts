/** The inventory, payment, and recommendation services. Each has one worker behind a queue that the settings control. */
import {
  MILLISECOND,
  defineQueueServer,
  ruleOn,
  type Micros,
  type QueueDiscipline,
  type QueueContext,
  type Settings,
} from "#sdk";
import type { Service } from "./messages.ts";
import { limitOf, NEWEST_FIRST, SHED_LOAD, timeoutOf } from "./settings.ts";

/** The mean time that each service needs for a request, in local µs. */
export const SERVICE_TIME: Readonly<Record<Service, Micros>> = {
  stock: 20 * MILLISECOND,
  pay: 100 * MILLISECOND,
  recs: 100 * MILLISECOND,
};

/** Returns a service's speed as a fraction of its full speed. */
export const speedOf = ({ id, parameters }: QueueContext): number =>
  id === "recs" && parameters["recs"] === "slow" ? 0.01 : 1;

/** Returns the queue policy that all services follow under these settings. */
export const disciplineOf = (settings: Settings): QueueDiscipline => ({
  newestFirst: ruleOn(settings, NEWEST_FIRST),
  limit: ruleOn(settings, SHED_LOAD) ? limitOf(settings) : Infinity,
  maxWait: settings.parameters["expired"] === "drop" ? timeoutOf(settings) : Infinity,
});

export const service = defineQueueServer(speedOf, ({ parameters, rules = {} }) =>
  disciplineOf({ parameters, rules }),
);
