/** This file lays out the final challenge's plan. Its times are in simulated µs, and they match final-challenge.md. */

/** A rejection takes two 100 ms trips, and an undisturbed phase adds a disk write. */
export const ROUND_TRIP = 200_000;
/** These are the start times of the options of the plan's first two questions, which are Alice's and Bob's. */
export const STARTS = [1_000_000, 1_150_000, 1_300_000, 1_600_000, 1_750_000];

/** Returns each proposer's first attempt that gets promises, if both are up. Alice has to retry if Bob goes first. */
export function scheduleOf([first = 0, second = 0, rule = 0]: readonly number[], phase: number) {
  const [alice, bob] = [STARTS[first]!, STARTS[second]!];
  const isRetry = alice > bob;
  const prepare = isRetry ? alice + ROUND_TRIP : alice;
  const adopts = (own: number, other: number) => rule === 1 && own > other + phase;
  return [
    {
      id: "p1",
      start: alice,
      prepare,
      ballot: isRetry ? 3 : 1,
      fruit: adopts(prepare, bob) ? "kiwi" : "fig",
    },
    { id: "p2", start: bob, prepare: bob, ballot: 2, fruit: adopts(bob, prepare) ? "fig" : "kiwi" },
  ];
}
