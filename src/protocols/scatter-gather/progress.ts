/** When the client has to get a result. A partial result counts, but one that covers no shard doesn't. */
import {
  clientsServed,
  groupFault,
  MILLISECOND,
  ruleOn,
  type Micros,
  type Monitor,
  type World,
} from "#sdk";
import { STALL } from "./leaf.ts";
import { ROOT } from "./root.ts";
import { DEADLINE, HEDGE, timeTo, tuning } from "./settings.ts";
import { firstReplica, secondReplica, shardsUpTo } from "./shards.ts";

/** It's within the model if every leaf that the root asks is slow in at most this fraction of the searches. */
const RARELY = 0.01;

/** Describes why no shard can be expected to respond before the deadline. */
function leafFault(world: World): string | null {
  const { settings } = world;
  const { servers, fanOut, slow } = tuning(settings);
  const deadline = timeTo("deadline", settings);
  const queries = shardsUpTo(fanOut).map((shard) => ({
    leaf: firstReplica(shard),
    time: deadline,
  }));
  if (ruleOn(settings, HEDGE))
    for (const shard of shardsUpTo(fanOut))
      queries.push({
        leaf: secondReplica(shard, servers),
        time: deadline - timeTo("hedge", settings),
      });
  const faultOf = (leaf: string, time: Micros) =>
    groupFault(world, [leaf, ROOT], { maxDelay: time / 2 - MILLISECOND });
  let allMiss = 1;
  for (const { leaf, time } of queries) {
    if (faultOf(leaf, time) === null) allMiss *= faultOf(leaf, time - STALL) === null ? 0 : slow;
    if (allMiss <= RARELY) return null;
  }
  const cause = faultOf(firstReplica(1), deadline) ?? "slow responses miss it";
  return `no leaf reliably responds before the deadline (${cause})`;
}

/** Creates the progress check for a client that gives up after `timeout` simulated µs and never resends. */
export const searchesServed = (timeout: Micros): Monitor =>
  clientsServed({
    within: timeout + STALL,
    guaranteed: (settings) => ruleOn(settings, DEADLINE),
    served: ({ outcome, data }) => outcome === "ok" && data?.["searched"] !== 0,
    blockedBy(world, client) {
      const maxDelay = (timeout - timeTo("deadline", world.settings)) / 2 - MILLISECOND;
      return groupFault(world, [ROOT, client], { maxDelay }) ?? leafFault(world);
    },
  });
