/**
 * The CAP theorem: five replicas far apart, a client beside each end, and a switch for what the store gives up when the
 * links between them are cut.
 */
import {
  afterMs,
  assuming,
  availability,
  clientsServed,
  convergence,
  groupFault,
  quorumFault,
  dataOperations,
  disksSurvive,
  formatSeconds,
  nodeGroup,
  latencies,
  lesson,
  linearizable,
  MILLISECOND,
  definePresets,
  readWriteSeries,
  SECOND,
  serviceLinks,
  staleReads,
  timersFire,
  DEFAULT_FAULTS,
  type Assumption,
  type NodeId,
  type NodeSpec,
  type Position,
  type Settings,
} from "#sdk";
import { storeClient, type StoreClientConfig } from "../../protocols/replicated-store/client.ts";
import { valuesPresent, versionsHeld } from "../../protocols/replicated-store/copies.ts";
import { replica } from "../../protocols/replicated-store/machine.ts";
import type { StoreTimes } from "../../protocols/replicated-store/state.ts";
import * as view from "../../protocols/replicated-store/view.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, presetTexts, rules } from "./text.ts";
import { lab } from "./lab.ts";

const times: StoreTimes = {
  timeout: 1_500 * MILLISECOND,
  forwardTimeout: 2_000 * MILLISECOND,
  resend: 450 * MILLISECOND,
  hint: 1_000 * MILLISECOND,
  heartbeat: 500 * MILLISECOND,
  silence: 1_600 * MILLISECOND,
  grudge: 2_000 * MILLISECOND,
};

/** So long after the last fault and the last write copies are the same. */
const CONVERGED_WITHIN = 6 * SECOND + times.hint;

const client: Omit<StoreClientConfig, "near" | "first" | "firstThought"> = {
  keys: ["x", "y"],
  step: 2,
  thinkLow: 500 * MILLISECOND,
  thinkHigh: 1_000 * MILLISECOND,
  reads: 0.5,
  timeout: 2_600 * MILLISECOND,
  resend: 1_200 * MILLISECOND,
  avoid: 6 * SECOND,
};

const REPLICAS = ["n1", "n2", "n3", "n4", "n5"];

const c1: StoreClientConfig = {
  ...client,
  near: ["n1", "n2", "n3", "n5", "n4"],
  first: 1,
  firstThought: 60 * MILLISECOND,
};
const c2: StoreClientConfig = {
  ...client,
  near: ["n5", "n4", "n3", "n2", "n1"],
  first: 2,
  firstThought: 220 * MILLISECOND,
};

const nodes: NodeSpec[] = [
  ...nodeGroup(REPLICAS, { kind: "replica", behavior: replica, config: times }),
  { id: "c1", kind: "client", behavior: storeClient, config: c1 },
  { id: "c2", kind: "client", behavior: storeClient, config: c2 },
];

/** Two stand left of x = 0.46, three right of it: one vertical stroke parts them. */
const layout: Readonly<Record<NodeId, Position>> = {
  n1: { x: 0.28, y: 0.24 },
  n2: { x: 0.36, y: 0.72 },
  n3: { x: 0.56, y: 0.14 },
  n4: { x: 0.6, y: 0.84 },
  n5: { x: 0.76, y: 0.46 },
  c1: { x: 0.1, y: 0.5 },
  c2: { x: 0.92, y: 0.68 },
};

/** CP stores a write at a majority and leaves it there. AP spreads only what is written under AP. */
const modeUnchanged: Assumption = (violations, event) =>
  event.type === "intervention" &&
  event.data.what.type === "set" &&
  event.data.what.parameter === "mode"
    ? [
        ...violations,
        {
          what: `the mode was changed at ${formatSeconds(event.time)}`,
          needs: "this holds only for what is written afterwards",
          until: Infinity,
          amend: (what) => (what.type === "set" && what.parameter === "mode" ? null : what),
        },
      ]
    : violations;

/** Which mode promises linearizability; null for one that does not. */
function invariant({ parameters }: Settings): string | null {
  if (parameters["mode"] === "CA") return parameters["silence"] === "stop" ? "CA" : null;
  return parameters["mode"] === "CP" ? "CP" : null;
}

const presets = definePresets(presetTexts, {
  split: () => ["partition n1 n2 c1 | n3 n4 n5 c2"],
  "far-from-majority": () => ["partition n1 c1 | n2 n3 n4 | n5 c2"],
  conflict(world) {
    const number = world.counters.calls + 1;
    return [`client c1 write x L${number}`, `client c2 write x R${number}`];
  },
  deaf: () => ["n2", "n3", "n4", "n5"].map((id) => `cut ${id}>n1`),
  "half-a-write"(world) {
    if (world.nodes.some((node) => node.status !== "up")) return [];
    return [
      "heal",
      "set workload off",
      "set mode CP",
      // Whatever is under way is over by then, and the old value is everywhere.
      afterMs(world, 2_000, "client c1 write x old"),
      afterMs(world, 4_000, "client c1 write x new"),
      // The questions for tags have arrived, the answers still come back, and the value can reach only n2.
      ...["n3", "n4", "n5"].map((id) => afterMs(world, 4_180, `cut n1>${id}`)),
      afterMs(world, 4_800, "crash n1"),
      afterMs(world, 5_000, "partition n2 n4 n5 c2 | n3 n1 c1"),
      afterMs(world, 5_100, "client c2 read x"),
      afterMs(world, 6_200, "partition n3 n4 n5 c2 | n1 n2 c1"),
      afterMs(world, 6_300, "client c2 read x"),
    ];
  },
});

export const scenario = lesson({
  id: "cap",
  nodes,
  links: serviceLinks([80 * MILLISECOND, 160 * MILLISECOND], [5 * MILLISECOND, 15 * MILLISECOND]),
  parameters,
  rules,
  monitors: [
    assuming(
      linearizable({
        invariant,
        present: valuesPresent,
      }),
      disksSurvive,
    ),
    assuming(
      convergence({
        kind: "replica",
        guaranteed: ({ parameters }) => parameters["mode"] === "AP",
        within: CONVERGED_WITHIN,
        copies: versionsHeld,
      }),
      disksSurvive,
      timersFire(CONVERGED_WITHIN),
      modeUnchanged,
    ),
    clientsServed({
      within: 12 * SECOND,
      blockedBy(world, id) {
        const limits = { maxDelay: 300 * MILLISECOND };
        const mode = world.settings.parameters["mode"];
        // CA gives up on both partitions and crashes, CP needs a majority, and AP needs any one replica.
        if (mode === "CA") return groupFault(world, [...REPLICAS, id], limits);
        return quorumFault(world, id, {
          ...limits,
          members: REPLICAS,
          ...(mode === "AP" && { size: 1 }),
        });
      },
    }),
  ],
  metrics: [
    availability("client", layout),
    latencies("latency", readWriteSeries),
    latencies(
      "price",
      ["CP", "AP", "CA"].map((mode) => ({
        id: mode,
        label: mode,
        counts: (op) => op.about["mode"] === mode,
      })),
    ),
    staleReads,
  ],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0.1, duplication: 0.1, down: 2 },
  operations: dataOperations,
  keys: ["x", "y"],
  renderers: { replica: view.replicaRenderer, client: view.storeClientRenderer },
  layout,
  legend: view.storeLegend,
  presets,
  lab,
  recovery: 12 * SECOND,
  counterexamples,
});
