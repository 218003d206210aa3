/** When the broker has to accept a producer's job. A full queue is supposed to make producers wait. */
import { clientsServed, groupFault, ruleOn, SECOND, type Monitor } from "#sdk";
import type { ProducerConfig } from "./producer.ts";
import { queueOf } from "./selectors.ts";
import { BACKPRESSURE, capacityOf, type BrokerConfig } from "./state.ts";

const MAX_DELAY = SECOND;

/** Creates the progress check for these producers and their broker. */
export const jobsAccepted = (
  producer: ProducerConfig,
  { memory, recovery }: BrokerConfig,
): Monitor =>
  clientsServed({
    within: recovery + producer.backoff + producer.confirmTimeout + 2 * MAX_DELAY,
    blockedBy(world, client) {
      const fault = groupFault(world, [producer.broker, client], { maxDelay: MAX_DELAY });
      if (fault !== null) return fault;
      const depth = queueOf(world).length;
      if (ruleOn(world.settings, BACKPRESSURE) && depth >= capacityOf(world.settings))
        return "the queue is full, so backpressure makes producers wait for the workers";
      return depth >= memory ? "the broker’s memory is full" : null;
    },
  });
