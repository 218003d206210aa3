/** A test cluster of three servers, an operator, and two clients that send only scripted requests. */
import {
  lesson,
  MILLISECOND,
  SECOND,
  workloadParameter,
  type LessonScenario,
  type LinkConditions,
} from "#sdk";
import { bareParameter, bareRule } from "../../../sim/testing/bare.ts";
import { caller, replicationOperations, type CallerConfig } from "../client.ts";
import { replicationInvariants } from "../invariants.ts";
import { recovery, writeLatency } from "../metrics.ts";
import { operator, type OperatorConfig } from "../operator.ts";
import { server } from "../server.ts";
import { LONGEST_LOG, WAIT_FOR_BACKUP, type ServerConfig } from "../state.ts";
import { replicationRenderers } from "../view.ts";

const serving: ServerConfig = { first: "n1", ship: 0.3 * SECOND, fallback: SECOND };
const operating: OperatorConfig = { first: "n1", ping: 0.4 * SECOND, suspicion: SECOND };
const silent: CallerConfig = {
  servers: "server",
  workload: { type: "data", keys: ["x", "y"], reads: 0 },
  thinkLow: 1_000 * SECOND,
  thinkHigh: 2_000 * SECOND,
  attempt: SECOND,
  timeout: 5 * SECOND,
  retry: 0.2 * SECOND,
};

/** Builds the cluster with the given latency on every link (10 ms by default). */
export function replicationCluster(
  latency: LinkConditions["latency"] = { type: "fixed", value: 10 * MILLISECOND },
): LessonScenario {
  return lesson({
    id: "cluster",
    nodes: [
      ...["n1", "n2", "n3"].map((id) => ({
        id,
        kind: "server",
        behavior: server,
        config: serving,
      })),
      { id: "op", kind: "operator", behavior: operator, config: operating },
      { id: "c1", kind: "client", behavior: caller, config: silent },
      { id: "c2", kind: "client", behavior: caller, config: silent },
    ],
    links: () => ({ latency, order: "fifo" }),
    keys: ["x", "y"],
    operations: replicationOperations,
    renderers: replicationRenderers,
    parameters: [
      bareParameter("replication", "semi-synchronous", "asynchronous", "synchronous"),
      bareParameter("failover", "automatic", "by-hand"),
      bareParameter("silence", "wait", "carry-on"),
      workloadParameter,
    ],
    rules: [WAIT_FOR_BACKUP, LONGEST_LOG].map(bareRule),
    monitors: replicationInvariants,
    metrics: [recovery, writeLatency],
    layout: {},
    legend: [],
  });
}
