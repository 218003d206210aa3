/** The final challenge counts machines, because percentages would change whenever a miner goes offline. */

/** Together, the honest miners own this many machines. Each one finds a block every half day. */
const HONEST_MACHINES = 9;

/** Returns how many machines supply a share of the hash power. Both shares are in percent. */
export const machinesOf = (share: number, attackerShare: number): number =>
  Math.round((HONEST_MACHINES * share) / (100 - attackerShare));
