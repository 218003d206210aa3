/** Builds a minimal load-balancing scenario for tests, with any number of servers and any link latency. */
import {
  lesson,
  MILLISECOND,
  SECOND,
  workloadParameter,
  type Latency,
  type LessonScenario,
} from "#sdk";
import { ALGORITHMS } from "../algorithms.ts";
import { balancingInvariants } from "../invariants.ts";
import {
  balancedNodes,
  balancedOperations,
  balancedTimers,
  type BalancedService,
} from "../nodes.ts";
import { latencyPercentiles, queueLengths } from "../metrics.ts";
import { HEALTH_CHECK, REDISPATCH, REQUEST_TIMEOUT } from "../state.ts";
import { balancingRenderers } from "../view.ts";
import { bareParameter, bareRule } from "../../../sim/testing/bare.ts";

export const SMALL: BalancedService = {
  servers: 3,
  service: 400 * MILLISECOND,
  interval: 500 * MILLISECOND,
  timeout: 15 * SECOND,
};

export function balanced(service: BalancedService, latency: Latency): LessonScenario {
  return lesson({
    id: "balanced",
    nodes: balancedNodes(service),
    links: (from, to) =>
      from.kind === to.kind || [from, to].every(({ kind }) => kind !== "balancer")
        ? null
        : { latency, order: "fifo" },
    parameters: [
      bareParameter("algorithm", ...ALGORITHMS),
      bareParameter("load", "70%", "50%", "80%", "90%"),
      bareParameter("speed", "100%", "50%", "25%"),
      bareParameter("weight", "100%", "50%", "25%"),
      workloadParameter,
    ],
    rules: [bareRule(HEALTH_CHECK), bareRule(REDISPATCH), bareRule(REQUEST_TIMEOUT)],
    monitors: balancingInvariants,
    metrics: [latencyPercentiles, queueLengths],
    operations: balancedOperations,
    timers: balancedTimers,
    renderers: balancingRenderers,
    layout: {},
    legend: [],
  });
}
