/**
 * Consistency models: replicas and their clients, and five stores that they may keep. Which one is chosen before the start, since a history
 * is a history of one store; the seed gives the clients the same wishes in all of them.
 */
import {
  assuming,
  convergence,
  dataOperations,
  disksSurvive,
  nodeGroup,
  lesson,
  linearizable,
  MILLISECOND,
  definePresets,
  SECOND,
  staleReads,
  timersFire,
  uniformMs,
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
import { stores } from "../../protocols/consistency-models/lesson.ts";
import { costOf } from "../../protocols/consistency-models/metrics.ts";
import type { ReplicaConfig, Store } from "../../protocols/consistency-models/store.ts";
import {
  REPLICA,
  valuesPresent,
  writesHeld,
} from "../../protocols/consistency-models/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { presetTexts } from "./text.ts";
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
/** So long after the last fault and the last write copies are the same. */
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

const LAYOUT_OF_THREE: Readonly<Record<NodeId, Position>> = {
  n1: { x: 0.5, y: 0.17 },
  n2: { x: 0.28, y: 0.66 },
  n3: { x: 0.72, y: 0.66 },
  c1: { x: 0.78, y: 0.14 },
  c2: { x: 0.08, y: 0.72 },
  c3: { x: 0.92, y: 0.72 },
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

/** What each store promises, of what is judged. */
const INVARIANTS: Readonly<Record<Store, readonly string[]>> = {
  strong: ["linearizable", "sequential", "causal", "eventual"],
  sequential: ["sequential", "causal", "eventual"],
  causal: ["causal"],
  eventual: ["eventual"],
  weak: [],
};

/** The same judges over every store; what it does not promise is told all the same. */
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

/** The lesson with this store. */
function variantOf(store: Store, servers = "3") {
  const replicas = Array.from({ length: numberOf(servers) }, (_, i) => `n${i + 1}`);
  const { timers, renderers, legend } = stores[store];
  return {
    nodes: nodesOf(store, replicas),
    layout: layoutOf(replicas),
    monitors: monitorsOf(store),
    metrics: [costOf(store), staleReads, explainingOrder],
    timers,
    renderers,
    legend,
  } satisfies LessonVariant;
}

const presets = definePresets(presetTexts, {
  "far-away": readFromRemoteReplica,
  "each-other": crossReads,
  "answer-first": answerFirstThenRead,
  "both-write": bothWrite,
  lost: lost,
});

export const scenario = lesson({
  id: "consistency-models",
  ...variantOf("strong"),
  variant: ({ store, servers }) => variantOf(store as Store, servers),
  links(from, to) {
    if (from.kind === REPLICA && to.kind === REPLICA) return { latency: uniformMs(80, 240) };
    return homeOf(from.id) === homeOf(to.id) ? { latency: uniformMs(10, 20) } : null;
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
  ],
  rules,
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0.1, duplication: 0.1, down: 2 },
  operations: dataOperations,
  keys: KEYS,
  presets,
  pace: 0.35,
  recovery: 8 * SECOND,
  counterexamples,
  lab,
});
