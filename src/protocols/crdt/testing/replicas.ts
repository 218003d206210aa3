/** Three replicas that share an object of each type, and two clients, for tests. */
import {
  lesson,
  MILLISECOND,
  SECOND,
  DEFAULT_FAULTS,
  workloadParameter,
  type LessonScenario,
} from "#sdk";
import { clientConfig, crdtClient } from "../client.ts";
import { addWins, causalDelivery, countedOnce, strongConvergence } from "../invariants.ts";
import { rules, spreadParameter } from "../text.ts";
import { crdtOperations } from "../operations.ts";
import { replicaNode } from "../machine.ts";
import type { Schema } from "../objects.ts";
import type { ReplicaConfig } from "../state.ts";
import { crdtLegend, crdtRenderers } from "../view.ts";
import { REPLICA } from "../selectors.ts";

const schema: Schema = {
  likes: "g-counter",
  stock: "pn-counter",
  title: "lww-register",
  cart: "or-set",
  note: "rga",
};

const REPLICAS = ["n1", "n2", "n3"];

const config: ReplicaConfig = {
  schema,
  gossipLow: 300 * MILLISECOND,
  gossipHigh: 500 * MILLISECOND,
  resend: 400 * MILLISECOND,
};

const client = (home: string, keys: readonly string[]) =>
  clientConfig({
    schema,
    home,
    keys,
    reads: 0.1,
    thinkLow: 200 * MILLISECOND,
    thinkHigh: 900 * MILLISECOND,
    timeout: SECOND,
  });

/** Creates the test scenario. `keys` lists the objects that the clients' workload uses. */
export function replicasOn(keys: readonly string[]): LessonScenario {
  return lesson({
    id: "replicas",
    nodes: [
      ...REPLICAS.map((id) => ({ id, kind: REPLICA, behavior: replicaNode, config })),
      { id: "c1", kind: "client", behavior: crdtClient, config: client("n1", keys) },
      { id: "c2", kind: "client", behavior: crdtClient, config: client("n2", keys) },
    ],
    links: () => ({ latency: { type: "fixed", value: 10 * MILLISECOND } }),
    parameters: [spreadParameter, workloadParameter],
    rules,
    monitors: [strongConvergence, addWins, countedOnce, causalDelivery],
    faults: { ...DEFAULT_FAULTS, loss: 0.3, duplication: 0.3, down: 2 },
    operations: crdtOperations,
    keys: Object.keys(schema),
    layout: {},
    renderers: crdtRenderers({ schema, replicas: REPLICAS }),
    legend: crdtLegend,
    recovery: 10 * SECOND,
  });
}

export const replicas: LessonScenario = replicasOn(Object.keys(schema));
