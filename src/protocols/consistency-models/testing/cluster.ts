/** A test cluster of three replicas, each with a client that sends only scripted requests. n1 is the sequencer. */
import { dataOperations, lesson, MILLISECOND, SECOND, type LessonScenario } from "#sdk";
import { storeClient, type StoreClientConfig } from "../client.ts";
import { consistency } from "../invariants.ts";
import { rules } from "../text.ts";
import { stores } from "../stores.ts";
import type { ReplicaConfig, Store } from "../state.ts";
import { REPLICA } from "../selectors.ts";

/** Creates the cluster for a store. Every message takes 10 ms. */
export function clusterOf(store: Store): LessonScenario {
  const config: ReplicaConfig = {
    store,
    sequencer: "n1",
    resend: 200 * MILLISECOND,
    timeout: 1_500 * MILLISECOND,
    roundLow: 300 * MILLISECOND,
    roundHigh: 300 * MILLISECOND,
  };
  const clientAt = (home: string): StoreClientConfig => ({
    home,
    servers: REPLICA,
    keys: ["x", "y"],
    reads: 0.5,
    thinkLow: 1_000 * SECOND,
    thinkHigh: 2_000 * SECOND,
    attempt: 300 * MILLISECOND,
    timeout: SECOND,
    retry: SECOND,
  });
  const { behavior, timers, renderers } = stores[store];
  return lesson({
    id: "cluster",
    nodes: [
      ...["n1", "n2", "n3"].map((id) => ({ id, kind: REPLICA, behavior, config })),
      ...["1", "2", "3"].map((i) => ({
        id: `c${i}`,
        kind: "client",
        behavior: storeClient,
        config: clientAt(`n${i}`),
      })),
    ],
    links: (from, to) =>
      from.kind === "client" && to.kind === "client"
        ? null
        : { latency: { type: "fixed", value: 10 * MILLISECOND } },
    keys: ["x", "y"],
    timers,
    operations: dataOperations,
    renderers,
    rules,
    monitors: [consistency("sequential", () => true), consistency("causal", () => true)],
    layout: {},
    legend: [],
  });
}
