/** A consistent hashing scenario for tests, with a fixed message delay and no lesson. */
import { lesson, MILLISECOND, serviceLinks, workloadParameter } from "#sdk";
import { bareParameter, bareRule } from "../../../sim/testing/bare.ts";
import { loadBound, lookupsFind, monotone, noKeyLost } from "../invariants.ts";
import { keysMoved, loadSpread } from "../metrics.ts";
import { HANDOFF, KEEP_UNTIL_RECEIVED, SAME_VIEW } from "../state.ts";
import { hashingNodes, hashingOperations, type HashingService } from "../cluster.ts";
import { keysUpTo, PLACEMENTS } from "../placement.ts";
import { hashingRenderers } from "../view.ts";

export const SMALL: HashingService = {
  members: 3,
  spares: 1,
  keys: 12,
  resend: 900 * MILLISECOND,
  churn: [5_000 * MILLISECOND, 9_000 * MILLISECOND],
  client: {
    thinkLow: 400 * MILLISECOND,
    thinkHigh: 800 * MILLISECOND,
    attempt: 900 * MILLISECOND,
    retry: 250 * MILLISECOND,
    timeout: 6_000 * MILLISECOND,
  },
};

const DELAY = [100 * MILLISECOND, 100 * MILLISECOND] as const;

export const hashing = (service: HashingService) =>
  lesson({
    id: "hashing",
    nodes: hashingNodes(service),
    links: serviceLinks(DELAY, DELAY),
    parameters: [
      bareParameter("placement", ...PLACEMENTS),
      bareParameter("virtual", "20", "1", "200"),
      bareParameter("bound", "1.25", "1"),
      workloadParameter,
    ],
    rules: [bareRule(HANDOFF), bareRule(SAME_VIEW), bareRule(KEEP_UNTIL_RECEIVED)],
    monitors: [noKeyLost, lookupsFind, monotone, loadBound],
    metrics: [keysMoved, loadSpread],
    operations: hashingOperations,
    keys: keysUpTo(service.keys),
    renderers: hashingRenderers,
    layout: {},
    legend: [],
  });
