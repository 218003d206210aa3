/** A balanced service without a lesson, for tests: so many servers, links as wished. */
import type { Latency } from "../../../kernel/conditions.ts";
import type { LessonScenario } from "../../../sdk/lesson-scenario.ts";
import { MILLISECOND, SECOND } from "../../../kernel/time.ts";
import { lesson } from "../../lesson.ts";
import { workloadKnob } from "../../workload.ts";
import { ALGORITHMS } from "../algorithms.ts";
import { balancingPromises } from "../invariants.ts";
import {
  balancedNodes,
  balancedOperations,
  balancedTimers,
  type BalancedService,
} from "../lesson.ts";
import { latencyPercentiles, queueLengths } from "../meters.ts";
import { HEALTH_CHECK, REDISPATCH, REQUEST_TIMEOUT } from "../state.ts";
import { balancingPresenters } from "../view.ts";
import { bareKnob, bareRule } from "../../../kernel/testing/bare.ts";

export const SMALL: BalancedService = {
  servers: 3,
  service: 400 * MILLISECOND,
  interval: 500 * MILLISECOND,
  patience: 15 * SECOND,
};

export function balanced(service: BalancedService, latency: Latency): LessonScenario {
  return lesson({
    id: "balanced",
    nodes: balancedNodes(service),
    links: (from, to) =>
      from.kind === to.kind || [from, to].every(({ kind }) => kind !== "balancer")
        ? null
        : { latency, order: "fifo" },
    knobs: [
      bareKnob("algorithm", ...ALGORITHMS),
      bareKnob("load", "70%", "50%", "80%", "90%"),
      bareKnob("speed", "100%", "50%", "25%"),
      bareKnob("weight", "100%", "50%", "25%"),
      workloadKnob,
    ],
    rules: [bareRule(HEALTH_CHECK), bareRule(REDISPATCH), bareRule(REQUEST_TIMEOUT)],
    monitors: balancingPromises,
    meters: [latencyPercentiles, queueLengths],
    operations: balancedOperations,
    timers: balancedTimers,
    presenters: balancingPresenters,
    layout: {},
    legend: [],
  });
}
