/** Measures lasting forks and recent thefts, for the lab's alarms. */
import { defineChecks, metricValue, SECOND, type Micros } from "#sdk";
import { depthOfFork } from "./invariants.ts";
import { honestChains } from "./selectors.ts";
import type { logEvents } from "./text.ts";

const RECENT = 5 * SECOND;

/** The state is the times of the latest reversed payments. */
export const health = defineChecks<typeof logEvents>().defineMetric<readonly Micros[]>({
  id: "health",
  current: true,
  start: () => [],
  on: {
    log: { reversed: (times, _, { time }) => [...times.filter((at) => time - at < RECENT), time] },
  },
  read(times, world) {
    const chains = [
      ...new Map(honestChains(world).map(({ chain }) => [chain.tip, chain])).values(),
    ];
    const depths = chains.flatMap((one, i) =>
      chains.slice(i + 1).map((other) => depthOfFork(one, other)),
    );
    const thefts = times.filter((at) => world.time - at < RECENT).length;
    return [
      metricValue("fork-depth", "fork depth", Math.max(0, ...depths), { kind: "current" }),
      metricValue("just-stolen", "coins just lost", thefts || null, { kind: "current" }),
    ];
  },
});
