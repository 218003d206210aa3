/** Wall clocks that do not agree, and a register in which the last writer wins: first by physical clocks, then by hybrid logical clocks. */
import {
  assuming,
  convergence,
  dataOperations,
  disksSurvive,
  nodeGroup,
  lesson,
  MILLISECOND,
  SECOND,
  serviceLinks,
  timersFire,
  DEFAULT_FAULTS,
  type NodeId,
  type NodeSpec,
  type Position,
} from "#sdk";
import { clientNode, type ClientConfig } from "../../protocols/hybrid-logical-clocks/client.ts";
import { timestamps } from "../../protocols/hybrid-logical-clocks/figure.ts";
import * as invariants from "../../protocols/hybrid-logical-clocks/invariants.ts";
import { replicaNode } from "../../protocols/hybrid-logical-clocks/machine.ts";
import { writeOf } from "../../protocols/hybrid-logical-clocks/messages.ts";
import * as metrics from "../../protocols/hybrid-logical-clocks/metrics.ts";
import { type ReplicaConfig } from "../../protocols/hybrid-logical-clocks/state.ts";
import * as view from "../../protocols/hybrid-logical-clocks/view.ts";
import { contextOrDisk, REPLICA } from "../../protocols/hybrid-logical-clocks/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { lab } from "./lab.ts";
import { HOMES, faultPresets } from "./presets.ts";
import { parameters, rules } from "./text.ts";

/** So long after the last fault and the last write copies are the same. */
const CONVERGED_WITHIN = 8 * SECOND;

const REPLICAS = ["n1", "n2", "n3"];
const KEYS = ["x"];

const replicaConfig: ReplicaConfig = { resend: 1_200 * MILLISECOND };

function clientAt(home: NodeId): ClientConfig {
  return {
    home,
    servers: REPLICAS,
    keys: KEYS,
    reads: 0.5,
    thinkLow: 500 * MILLISECOND,
    thinkHigh: 1_500 * MILLISECOND,
    resend: 700 * MILLISECOND,
    timeout: 2 * SECOND,
  };
}

const nodes: readonly NodeSpec[] = [
  ...nodeGroup(REPLICAS, { kind: REPLICA, behavior: replicaNode, config: replicaConfig }),
  ...Object.entries(HOMES).map(([id, home]) => ({
    ...{ id, kind: "client", behavior: clientNode, config: clientAt(home) },
  })),
];

const layout: Readonly<Record<NodeId, Position>> = {
  n1: { x: 0.3, y: 0.36 },
  n2: { x: 0.7, y: 0.36 },
  n3: { x: 0.5, y: 0.74 },
  c1: { x: 0.1, y: 0.14 },
  c2: { x: 0.9, y: 0.14 },
  c3: { x: 0.78, y: 0.84 },
};

export const scenario = lesson({
  id: "clock-skew",
  nodes,
  links: serviceLinks(
    [300 * MILLISECOND, 450 * MILLISECOND],
    [80 * MILLISECOND, 140 * MILLISECOND],
  ),
  parameters,
  rules,
  monitors: [
    assuming(invariants.noLostUpdate, disksSurvive),
    invariants.clockCondition,
    invariants.boundedL,
    invariants.boundedC,
    assuming(
      convergence({
        kind: REPLICA,
        guaranteed: () => true,
        within: CONVERGED_WITHIN,
        copies: (node) =>
          Object.fromEntries(
            Object.entries(contextOrDisk(node).registers ?? {}).map(([key, version]) => [
              key,
              `${version.value} (${writeOf(version)})`,
            ]),
          ),
      }),
      disksSurvive,
      timersFire(CONVERGED_WITHIN),
    ),
  ],
  metrics: [metrics.clocksOff, metrics.clockSpread, metrics.lostWrites, timestamps],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0.3, duplication: 0.3, drift: 0.1 },
  operations: dataOperations,
  keys: KEYS,
  renderers: { [REPLICA]: view.replicaRenderer, client: view.clientRenderer },
  layout,
  legend: view.storeLegend,
  presets: faultPresets,
  pace: 0.4,
  recovery: 10 * SECOND,
  counterexamples,
  lab,
});
