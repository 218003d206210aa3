/** Checks that the manager's jobs end on time. A failed or canceled task counts as having ended. */
import {
  clientsServed,
  groupFault,
  MILLISECOND,
  nodeSelectors,
  quorumFault,
  ruleOn,
  SECOND,
} from "#sdk";
import { AGENT, DELAYS } from "./agent.ts";
import { MANAGER, ONE_AWARD, SKILL, type Manager } from "./manager.ts";
import type { AgentCard } from "./messages.ts";
import { workOf } from "./steps.ts";

const agents = nodeSelectors(AGENT);
const managers = nodeSelectors<Manager>(MANAGER);

/** An announcement and its bid both have to arrive before the bidding deadline of half a second. */
const LIMITS = { maxDelay: 240 * MILLISECOND };
/** This allows for two rounds of discovery and bidding, one timeout, and all of a task's messages. */
const OVERHEAD = 6 * SECOND;

export const jobsEnd = clientsServed({
  within: ({ parameters }) =>
    OVERHEAD + DELAYS.prepare + workOf(parameters).steps * DELAYS.step + DELAYS.save,
  guaranteed: (settings) => ruleOn(settings, ONE_AWARD),
  served: () => true,
  blockedBy(world, client) {
    const { open, contractor } = managers.getContext(world.node(client))!;
    if (open && contractor !== null && ruleOn(world.settings, ONE_AWARD)) {
      const fault = groupFault(world, [contractor, client], LIMITS);
      return (
        fault &&
        `${client} already awarded the job to ${contractor} and can’t award it again (${fault})`
      );
    }
    const qualified = agents
      .all(world)
      .filter(({ spec }) => (spec.config as AgentCard).skill === SKILL);
    return quorumFault(world, client, {
      ...LIMITS,
      members: qualified.map(({ spec }) => spec.id),
      size: 1,
    });
  },
});
