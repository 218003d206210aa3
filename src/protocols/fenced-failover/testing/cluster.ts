/** A test cluster of three servers, a disk, and two clients that send only scripted requests. */
import {
  dataOperations,
  lesson,
  MILLISECOND,
  SECOND,
  workloadParameter,
  type LessonScenario,
  type LinkConditions,
} from "#sdk";
import { bareParameter, bareRule } from "../../../sim/testing/bare.ts";
import { failoverClient, type FailoverClientConfig } from "../client.ts";
import { disk, FENCING, type DiskConfig } from "../disk.ts";
import { failoverInvariants } from "../invariants.ts";
import { primaries, rejections } from "../metrics.ts";
import { server } from "../server.ts";
import { MAJORITY, type ServerConfig } from "../state.ts";
import { failoverRenderers } from "../view.ts";

const serving: ServerConfig = {
  first: "n1",
  heartbeat: 0.3 * SECOND,
  voteTimeout: 0.4 * SECOND,
  resend: 0.4 * SECOND,
  timeout: 1.5 * SECOND,
};
const holding: DiskConfig = { access: 10 * MILLISECOND };
const idleClientConfig: FailoverClientConfig = {
  servers: "server",
  workload: { type: "data", keys: ["x", "y"], reads: 0 },
  thinkLow: 1_000 * SECOND,
  thinkHigh: 2_000 * SECOND,
  attempt: SECOND,
  timeout: 4 * SECOND,
  retry: 0.2 * SECOND,
};

/** Builds the cluster with the given latency on every link (10 ms by default). */
export function failoverCluster(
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
      { id: "disk", kind: "disk", behavior: disk, config: holding },
      { id: "c1", kind: "client", behavior: failoverClient, config: idleClientConfig },
      { id: "c2", kind: "client", behavior: failoverClient, config: idleClientConfig },
    ],
    links: () => ({ latency, order: "fifo" }),
    keys: ["x", "y"],
    operations: dataOperations,
    renderers: failoverRenderers,
    parameters: [bareParameter("silence", "1s"), workloadParameter],
    rules: [MAJORITY, FENCING].map(bareRule),
    monitors: failoverInvariants,
    metrics: [primaries, rejections],
    layout: {},
    legend: [],
  });
}
