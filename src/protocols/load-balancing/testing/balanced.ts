/** A balanced service without a lesson, for tests: so many servers, links as wished. */
import type { Latency } from "../../../kernel/conditions.ts";
import type { LessonScenario } from "../../../sdk/lesson-scenario.ts";
import { MILLISECOND, SECOND } from "../../../kernel/time.ts";
import { lesson } from "../../lesson.ts";
import { workloadParameter } from "../../workload.ts";
import { ALGORITHMS } from "../algorithms.ts";
import { balancingInvariants } from "../invariants.ts";
import {
  balancedNodes,
  balancedOperations,
  balancedTimers,
  type BalancedService,
} from "../lesson.ts";
import { latencyPercentiles, queueLengths } from "../meters.ts";
import { HEALTH_CHECK, REDISPATCH, REQUEST_TIMEOUT } from "../state.ts";
import { balancingRenderers } from "../view.ts";
import { bareParameter, bareRule } from "../../../kernel/testing/bare.ts";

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
