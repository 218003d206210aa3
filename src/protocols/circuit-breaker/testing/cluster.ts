/** A minimal scenario with the callers and the server, for tests. */
import { lesson, MILLISECOND, workloadParameter } from "#sdk";
import { bareParameter, bareRule } from "../../../sim/testing/bare.ts";
import { goodputReturns, retriesBounded, retriesSpread } from "../invariants.ts";
import { loadAndGoodput } from "../metrics.ts";
import { callingNodes, callingTimers } from "../nodes.ts";
import { BREAKER, JITTER, RETRY_BUDGET } from "../state.ts";
import { callingRenderers } from "../view.ts";

export const callerLesson = lesson({
  id: "calling",
  nodes: callingNodes,
  links: (from, to) =>
    from.kind === to.kind
      ? null
      : { latency: { type: "fixed", value: 100 * MILLISECOND }, order: "fifo" },
  parameters: [
    bareParameter("load", "60%", "50%", "70%", "150%"),
    bareParameter("speed", "100%", "50%", "25%", "10%"),
    bareParameter("retries", "3", "1", "0"),
    workloadParameter,
  ],
  rules: [bareRule(BREAKER), bareRule(JITTER), bareRule(RETRY_BUDGET)],
  monitors: [goodputReturns, retriesBounded, retriesSpread],
  metrics: [loadAndGoodput],
  timers: callingTimers,
  operations: [{ f: "request", label: "request", arguments: [] }],
  renderers: callingRenderers,
  layout: {},
  legend: [],
});
