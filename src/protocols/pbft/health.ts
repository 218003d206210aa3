/** Counts the faulty replicas, for the lab's alarm and explanations. */
import { defineChecks, metricValue } from "#sdk";
import { replicas } from "./selectors.ts";
import { faultsOf } from "./state.ts";

export const health = defineChecks().defineMetric<number>({
  id: "health",
  current: true,
  start: () => 0,
  step: (_, __, world) => world.lastEvent,
  read(_, world) {
    const all = replicas.all(world);
    const liars = all.filter(({ status, traitor }) => status === "up" && traitor !== null).length;
    const stopped = all.filter(({ status }) => status !== "up").length;
    const excess = liars + stopped - faultsOf({ replicas: replicas.names(world) });
    return [
      metricValue("liars", "Byzantine replicas", liars || null, { kind: "current" }),
      metricValue("excess-faults", "faults beyond f", excess > 0 ? excess : null, {
        kind: "current",
      }),
    ];
  },
});
