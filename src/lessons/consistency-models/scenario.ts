/**
 * Replicas and their clients, running one of five stores. The store is chosen before a run starts, because a history
 * belongs to one store. One seed gives every store the same workload.
 */
import {
  assuming,
  convergence,
  currentMetric,
  dataOperations,
  disksSurvive,
  nodeGroup,
  lesson,
  linearizable,
  metricValue,
  MILLISECOND,
  definePresets,
  SECOND,
  staleReads,
  timersFire,
  uniformMs,
  type Micros,
  DEFAULT_FAULTS,
  workloadParameter,
  circleLayout,
  clientsServed,
  groupFault,
  integerRange,
  linkFault,
  nodeFault,
  numberOf,
  type LessonVariant,
  type Monitor,
  type NodeId,
  type NodeSpec,
  type Position,
  type World,
} from "#sdk";
import { storeClient, type StoreClientConfig } from "../../protocols/consistency-models/client.ts";
import { consistency } from "../../protocols/consistency-models/invariants.ts";
import { rules, storeParameter } from "../../protocols/consistency-models/text.ts";
import { requestOf } from "../../protocols/consistency-models/party.ts";
import { stores } from "../../protocols/consistency-models/stores.ts";
import { lostWrites } from "../../protocols/consistency-models/lost-writes.ts";
import { costOf } from "../../protocols/consistency-models/metrics.ts";
import type { ReplicaConfig, Store } from "../../protocols/consistency-models/state.ts";
import {
  REPLICA,
  valuesPresent,
  writesHeld,
} from "../../protocols/consistency-models/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { presetTexts } from "./text.ts";
import { illustrations } from "./illustrations.ts";
import { lab } from "./lab.ts";
import { explainingOrder } from "./order.ts";
import {
  answerFirstThenRead,
  readFromRemoteReplica,
  bothWrite,
  crossReads,
  lost,
} from "./presets.ts";

const KEYS = ["x", "y"];
/** The copies must converge within this time after the last fault and the last write. */
const CONVERGED_WITHIN = 4 * SECOND;
const SEQUENCER = "n1";

const TIMEOUT = 2_500 * MILLISECOND;

/** Returns the replica that a client uses, such as n2 for c2. */
const homeOf = (client: NodeId): NodeId => client.replace("c", "n");

function nodesOf(store: Store, replicas: readonly NodeId[]): NodeSpec[] {
  const config: ReplicaConfig = {
    store,
    sequencer: SEQUENCER,
    resend: 500 * MILLISECOND,
    timeout: 1_500 * MILLISECOND,
    roundLow: 600 * MILLISECOND,
    roundHigh: 1_000 * MILLISECOND,
  };
  return [
    ...nodeGroup(replicas, { kind: REPLICA, behavior: stores[store].behavior, config }),
    ...replicas.map((home) => {
      const client: StoreClientConfig = {
        home,
        servers: REPLICA,
        keys: KEYS,
        reads: 0.6,
        thinkLow: 100 * MILLISECOND,
        thinkHigh: 600 * MILLISECOND,
        attempt: 900 * MILLISECOND,
        timeout: TIMEOUT,
        retry: 300 * MILLISECOND,
      };
      return { id: home.replace("n", "c"), kind: "client", behavior: storeClient, config: client };
    }),
  ];
}

/** Returns links on which a message between replicas takes `delay` simulated µs, give or take half. */
function linksWith(delay: Micros) {
  const spread = Math.round(delay / 2);
  const latency = { type: "uniform", low: delay - spread, high: delay + spread } as const;
  return (from: NodeSpec, to: NodeSpec) => {
    if (from.kind === REPLICA && to.kind === REPLICA) return { latency };
    return homeOf(from.id) === homeOf(to.id) ? { latency: uniformMs(10, 20) } : null;
  };
}

/** Assigns space-separated display names to the replicas and clients, in order. */
function namesOf(replicas: string, clients: string): Record<NodeId, string> {
  const named = (prefix: string, names: string) =>
    names.split(" ").map((name, i) => [`${prefix}${i + 1}`, name] as const);
  return Object.fromEntries([...named("n", replicas), ...named("c", clients)]);
}

const LAYOUT_OF_THREE: Readonly<Record<NodeId, Position>> = {
  n1: { x: 0.5, y: 0.17 },
  n2: { x: 0.28, y: 0.72 },
  n3: { x: 0.72, y: 0.72 },
  c1: { x: 0.76, y: 0.17 },
  c2: { x: 0.06, y: 0.72 },
  c3: { x: 0.94, y: 0.72 },
};

const PORTRAIT_OF_THREE: Readonly<Record<NodeId, Position>> = {
  n1: { x: 0.05, y: 0.05 },
  n2: { x: 0.05, y: 0.5 },
  n3: { x: 0.05, y: 0.95 },
  c1: { x: 0.95, y: 0.05 },
  c2: { x: 0.95, y: 0.5 },
  c3: { x: 0.95, y: 0.95 },
};

function layoutOf(replicas: readonly NodeId[]): Readonly<Record<NodeId, Position>> {
  if (replicas.length === 3) return LAYOUT_OF_THREE;
  const clients = replicas.map((id) => id.replace("n", "c"));
  return {
    ...circleLayout(replicas, { y: 0.48, rx: 0.24, ry: 0.25 }),
    ...circleLayout(clients, { y: 0.48, rx: 0.43, ry: 0.42 }),
  };
}

/** An ordered operation takes four one-way delays, which have to fit in the client's timeout. */
const LIMITS = { maxDelay: TIMEOUT / 5 };

/** A client uses only its own replica. In the stores that order operations, that replica needs the sequencer too. */
function blockedBy(store: Store, world: World, client: NodeId): string | null {
  const home = homeOf(client);
  const fault = groupFault(world, [client, home], LIMITS);
  if (fault !== null || home === SEQUENCER || !INVARIANTS[store].includes("sequential"))
    return fault;
  return nodeFault(world, SEQUENCER) ?? linkFault(world, home, SEQUENCER, LIMITS);
}

/** The invariants that each store guarantees. */
const INVARIANTS: Readonly<Record<Store, readonly string[]>> = {
  strong: ["linearizable", "sequential", "causal", "eventual"],
  sequential: ["sequential", "causal", "eventual"],
  causal: ["causal"],
  eventual: ["eventual"],
  weak: [],
};

/** Every store gets the same monitors, which also report violations of properties that it doesn't guarantee. */
function monitorsOf(store: Store): Monitor[] {
  const isGuaranteed = (id: string) => () => INVARIANTS[store].includes(id);
  return [
    assuming(
      linearizable({
        invariant: () => (INVARIANTS[store].includes("linearizable") ? store : null),
        present: valuesPresent,
      }),
      disksSurvive,
    ),
    consistency("sequential", isGuaranteed("sequential")),
    consistency("causal", isGuaranteed("causal")),
    assuming(
      convergence({
        kind: REPLICA,
        guaranteed: isGuaranteed("eventual"),
        within: CONVERGED_WITHIN,
        copies: writesHeld,
      }),
      disksSurvive,
      timersFire(CONVERGED_WITHIN),
    ),
    // The sequencer drops entries that every replica has delivered, so a wiped replica can't catch up.
    assuming(
      clientsServed({
        within: 2 * TIMEOUT,
        blockedBy: (world, client) => blockedBy(store, world, client),
      }),
      disksSurvive,
    ),
  ];
}

const sequencers = currentMetric("sequencers", (world) => [
  metricValue("sequencers", "sequencers running", Number(world.node(SEQUENCER).status === "up")),
]);

/** Returns the parts of the scenario that depend on the store, the number of replicas, and the delay. */
function variantOf(store: Store, servers = "3", delay = "160ms") {
  const replicas = Array.from({ length: numberOf(servers) }, (_, i) => `n${i + 1}`);
  const { timers, renderers, legend } = stores[store];
  return {
    nodes: nodesOf(store, replicas),
    links: linksWith(numberOf(delay)),
    layout: layoutOf(replicas),
    portrait: replicas.length === 3 ? PORTRAIT_OF_THREE : layoutOf(replicas),
    monitors: monitorsOf(store),
    metrics: [
      costOf(store),
      staleReads,
      explainingOrder,
      ...illustrations,
      ...(INVARIANTS[store].includes("sequential") ? [sequencers] : []),
      ...(store === "eventual" ? [lostWrites] : []),
    ],
    timers,
    renderers: { ...renderers, client: { ...renderers["client"]!, request: requestOf } },
    legend,
  } satisfies LessonVariant;
}

const presets = definePresets(presetTexts, {
  "far-away": readFromRemoteReplica,
  "each-other": crossReads,
  "answer-first": answerFirstThenRead,
  "both-write": bothWrite,
  lost,
});

export const scenario = lesson({
  id: "consistency-models",
  version: 2,
  ...variantOf("strong"),
  variant: ({ store, servers, delay }) => variantOf(store as Store, servers, delay),
  names: {
    ...namesOf("A B C D E F G H I", "Alice Bob Carol Dave Erin Frank Grace Henry Iris"),
    x: "day",
    y: "food",
  },
  childNames: {
    "Each copy answers on its own": "Each animal just reads the sign",
    ...namesOf(
      "Owl Fox Bear Duck Frog Deer Mole Wolf Hare",
      "Mia Ben Eva Leo Ava Sam Lily Max Ruby",
    ),
    x: "day",
    y: "food",
    "Consistency model": "Sign rule",
    Linearizable: "Careful",
    Sequential: "In order",
    Causal: "Hold notes",
    Eventual: "Catch up",
    Weak: "None",
    "reads and writes go through A": "even questions need a number",
    "only writes go through A": "only changes need a number",
    "no sequencer, but causes come first": "first things first",
    "no sequencer, and nothing waits": "post the news right away",
    "request waiting": "Hold on…",
    "read day =": "hears",
    stale: "old news",
    "stale reads": "old answers",
    write: "picks",
    read: "hears",
    "#3 read": "#3 asks",
    "read food": "checks food",
    "Latest operations": "What just happened",
    "read day": "hears",
    "Lost: message": "Lost: news",
    Saved: "Picked",
    Saving: "Picking",
    "every 10ms": "tick",
  },
  parameters: [
    storeParameter,
    workloadParameter,
    {
      id: "servers",
      label: "Replicas",
      help: "How many replicas there are. Each has its own client.",
      values: ["3", "5", "9"].map((value) => ({ value, label: value })),
      range: integerRange(3, 9),
      atStart: true,
    },
    {
      id: "delay",
      label: "Delay between replicas",
      help: "How long a message between replicas takes on average.",
      values: ["160ms", "20ms", "300ms"].map((value) => ({
        value,
        label: value.replace("ms", " ms"),
      })),
      range: { min: "20ms", max: "300ms" },
      atStart: true,
    },
  ],
  rules,
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0.1, duplication: 0.1, down: 2 },
  operations: dataOperations,
  // Only scenes use the other keys: two claims on the van, and an album's cover.
  keys: [...KEYS, "bob", "carol", "cover"],
  presets,
  pace: 0.35,
  recovery: 8 * SECOND,
  violations: {
    linearizable: ["A read was stale (not linearizable)", "Someone got an old answer!"],
    sequential: ["No single order fits (not sequential)", "Their stories don’t fit together!"],
    causal: ["A read missed a cause (not causal)", "The news came in the wrong order!"],
    eventual: ["The copies still disagree", "The signs don’t match!"],
  },
  counterexamples,
  board: { figure: "order", side: "below" },
  lab,
});
