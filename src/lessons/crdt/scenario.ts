/** Conflict-free replicated data types: replicas with a client beside each, and a set, a text, two counters and a register that they share. */
import {
  assuming,
  convergence,
  disksSurvive,
  nodeGroup,
  lesson,
  MILLISECOND,
  SECOND,
  uniformMs,
  DEFAULT_FAULTS,
  workloadParameter,
  circleLayout,
  clientsServed,
  groupFault,
  integerRange,
  numberOf,
  type NodeId,
  type NodeSpec,
  type Position,
  type Choices,
} from "#sdk";
import { clientConfig, crdtClient, type CrdtClientConfig } from "../../protocols/crdt/client.ts";
import { copies } from "../../protocols/crdt/figure.ts";
import * as invariants from "../../protocols/crdt/invariants.ts";
import { objectParameter, rules, spreadParameter } from "../../protocols/crdt/text.ts";
import { crdtOperations } from "../../protocols/crdt/operations.ts";
import { replicaNode } from "../../protocols/crdt/machine.ts";
import { agreement, load, lostWrites } from "../../protocols/crdt/metrics.ts";
import type { Schema } from "../../protocols/crdt/objects.ts";
import type { ReplicaConfig } from "../../protocols/crdt/state.ts";
import { crdtLegend, crdtRenderers } from "../../protocols/crdt/view.ts";
import { REPLICA, valuesHeld } from "../../protocols/crdt/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { lab } from "./lab.ts";
import { faultPresets } from "./presets.ts";

const schema: Schema = {
  cart: "or-set",
  story: "rga",
  likes: "g-counter",
  stock: "pn-counter",
  title: "lww-register",
};

const config: ReplicaConfig = {
  schema,
  gossipLow: 600 * MILLISECOND,
  gossipHigh: 1_000 * MILLISECOND,
  resend: 900 * MILLISECOND,
};

const TIMEOUT = SECOND;

const nodesOf = (replicas: readonly NodeId[]): NodeSpec[] => [
  ...nodeGroup(replicas, { kind: REPLICA, behavior: replicaNode, config }),
  ...replicas.map((home, i) => ({
    id: `c${i + 1}`,
    kind: "client",
    behavior: crdtClient,
    config: clientConfig({
      schema,
      home,
      keys: Object.keys(schema),
      reads: 0.1,
      thinkLow: 800 * MILLISECOND,
      thinkHigh: 1_800 * MILLISECOND,
      timeout: TIMEOUT,
    }),
  })),
];

const [local, between] = [uniformMs(15, 30), uniformMs(200, 400)];

/** Whether the replica is the one at the client’s hand. */
function isHome(client: NodeSpec, replica: NodeSpec): boolean {
  return (client.config as Partial<CrdtClientConfig>).home === replica.id;
}

const LAYOUT_OF_THREE: Readonly<Record<NodeId, Position>> = {
  n1: { x: 0.27, y: 0.24 },
  n2: { x: 0.73, y: 0.24 },
  n3: { x: 0.5, y: 0.72 },
  c1: { x: 0.12, y: 0.56 },
  c2: { x: 0.88, y: 0.56 },
  c3: { x: 0.74, y: 0.82 },
};

function layoutOf(replicas: readonly NodeId[]): Readonly<Record<NodeId, Position>> {
  if (replicas.length === 3) return LAYOUT_OF_THREE;
  const clients = replicas.map((id) => id.replace("n", "c"));
  return {
    ...circleLayout(replicas, { y: 0.48, rx: 0.24, ry: 0.25 }),
    ...circleLayout(clients, { y: 0.48, rx: 0.43, ry: 0.42 }),
  };
}

function variantOf({ servers = "3" }: Choices) {
  const replicas = Array.from({ length: numberOf(servers) }, (_, i) => `n${i + 1}`);
  return {
    nodes: nodesOf(replicas),
    layout: layoutOf(replicas),
    renderers: crdtRenderers({ schema, replicas }),
  };
}

const eventualConvergence = convergence({
  kind: REPLICA,
  guaranteed: () => true,
  within: 8 * SECOND,
  copies: valuesHeld,
});

export const scenario = lesson({
  id: "crdt",
  ...variantOf({}),
  variant: variantOf,
  links(from, to) {
    if (from.kind === to.kind) return from.kind === "client" ? null : { latency: between };
    return isHome(from, to) || isHome(to, from) ? { latency: local } : null;
  },
  // Operations first: each message is one that can be followed, and both rules matter.
  parameters: [
    objectParameter(schema),
    { ...spreadParameter, values: spreadParameter.values.toReversed() },
    workloadParameter,
    {
      id: "servers",
      label: "Replicas",
      help: "How many replicas there are. Each has its own client.",
      values: ["3", "5", "9"].map((value) => ({ value, label: value })),
      range: integerRange(3, 9),
      atStart: true,
    },
  ],
  rules,
  // A replica that has lost its disk numbers its updates from 1 again, as others that are known.
  monitors: [
    ...[
      invariants.strongConvergence,
      invariants.addWins,
      invariants.countedOnce,
      invariants.causalDelivery,
      eventualConvergence,
    ].map((monitor) => assuming(monitor, disksSurvive)),
    invariants.neverBelowZero,
    clientsServed({
      within: 2 * TIMEOUT,
      // A replica rejects the removal of something that isn't there, which is a valid answer.
      served: ({ outcome, data }) => outcome === "ok" || data?.["answered"] === true,
      // A client uses only its own replica, which never waits for the others.
      blockedBy: (world, id) =>
        groupFault(world, [id, id.replace("c", "n")], { maxDelay: 0.45 * TIMEOUT }),
    }),
  ],
  metrics: [agreement, lostWrites, load, copies],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0.3, duplication: 0.3, down: 2 },
  operations: crdtOperations,
  keys: Object.keys(schema),
  legend: crdtLegend,
  presets: faultPresets,
  recovery: 10 * SECOND,
  counterexamples,
  lab,
});
