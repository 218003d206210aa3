/** Checks that every client gets its turn with the lock and completes its write. */
import { clientsServed, groupFault, numberOf, type Micros, type Settings } from "#sdk";
import { HOLDER, serviceOf } from "../../protocols/lease-lock/selectors.ts";
import { HIGH, SERVICE_TIME, STRATEGY, timeToLastLeaseCheck } from "./preset-scripts.ts";

/** Returns the longest one-way delay with which a turn fits into a lease. */
function maxDelayIn({ parameters }: Settings): Micros {
  const lease = numberOf(parameters["lease"]) * (1 - STRATEGY.allowance);
  const slack = lease - timeToLastLeaseCheck(numberOf(parameters["work"]));
  // Four messages precede the last lease check. The write and its answer must take less than the client's
  // shortest wait, or else fit into the lease too.
  const beforeCheck = HIGH + slack / 4;
  const quickAnswer = (STRATEGY.askAgain - SERVICE_TIME) / 2;
  const wholeTurn = (4 * beforeCheck - STRATEGY.lastStep - SERVICE_TIME) / 6;
  return Math.floor(Math.max(Math.min(beforeCheck, quickAnswer), wholeTurn));
}

/** Creates the progress check for this many clients. */
export const turnsServed = (clients: number) =>
  clientsServed({
    kind: HOLDER,
    // Every client, including this one, may use up a lease before this client's own turn begins.
    within: ({ parameters }) => (clients + 1) * numberOf(parameters["lease"]),
    blockedBy(world, client) {
      const { settings } = world;
      const term = serviceOf(world)?.lease?.term ?? 0;
      if (term > numberOf(settings.parameters["lease"]))
        return "a longer lease from earlier settings hasn’t ended";
      const needed = [STRATEGY.lock, STRATEGY.storage, client];
      return groupFault(world, needed, { maxDelay: maxDelayIn(settings) });
    },
  });
