/** Replicas that are far apart, a client at each end, and a setting for what the store gives up in a partition. */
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
  numberOf,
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
  isolate,
  majority,
  scaleByWorkload,
  type Assumption,
  type NodeId,
  type NodeSpec,
  type Position,
  type Settings,
  type Choices,
  type World,
} from "#sdk";
import { storeClient, type StoreClientConfig } from "../../protocols/replicated-store/client.ts";
import { valuesPresent, versionsHeld } from "../../protocols/replicated-store/copies.ts";
import { replica } from "../../protocols/replicated-store/machine.ts";
import type { StoreTimes } from "../../protocols/replicated-store/state.ts";
import * as view from "../../protocols/replicated-store/view.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, presetTexts, rules, splitText } from "./text.ts";
import { pictures } from "../../protocols/replicated-store/pictures.ts";
import { lab } from "./lab.ts";

const times: StoreTimes = {
  timeout: 1_500 * MILLISECOND,
  forwardTimeout: 2_000 * MILLISECOND,
  resend: 450 * MILLISECOND,
  hint: 1_000 * MILLISECOND,
  heartbeat: 500 * MILLISECOND,
  silence: 1_600 * MILLISECOND,
  refusalNotice: 2_000 * MILLISECOND,
};

/** The replicas must converge within this long after the last fault and the last write. */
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

function nodesOf(replicas: readonly NodeId[]): NodeSpec[] {
  const c1: StoreClientConfig = {
    ...client,
    // In the layout for five replicas, n5 is nearer to c1 than n4 is.
    near: replicas.length === 5 ? ["n1", "n2", "n3", "n5", "n4"] : replicas,
    first: 0,
    firstThought: 60 * MILLISECOND,
  };
  const c2: StoreClientConfig = {
    ...client,
    near: replicas.toReversed(),
    first: 1,
    firstThought: 220 * MILLISECOND,
  };
  return [
    ...nodeGroup(replicas, { kind: "replica", behavior: replica, config: times }),
    { id: "c1", kind: "client", behavior: storeClient, config: c1 },
    { id: "c2", kind: "client", behavior: storeClient, config: c2 },
  ];
}

/** Two replicas are left of x = 0.46 and three are right of it, so one vertical stroke separates them. */
const LAYOUT_OF_FIVE: Readonly<Record<NodeId, Position>> = {
  n1: { x: 0.28, y: 0.24 },
  n2: { x: 0.36, y: 0.72 },
  n3: { x: 0.56, y: 0.14 },
  n4: { x: 0.6, y: 0.84 },
  n5: { x: 0.76, y: 0.46 },
  c1: { x: 0.1, y: 0.5 },
  c2: { x: 0.92, y: 0.68 },
};

/** Places the replicas from left to right, alternating between two arcs, so that vertical strokes can split them. */
function layoutOf(replicas: readonly NodeId[]): Readonly<Record<NodeId, Position>> {
  if (replicas.length === 5) return LAYOUT_OF_FIVE;
  const positions = replicas.map((id, i): [NodeId, Position] => {
    const aside = (2 * i) / (replicas.length - 1) - 1;
    const height = 0.35 - 0.15 * aside * aside;
    return [id, { x: 0.5 + 0.28 * aside, y: 0.49 + (i % 2 === 0 ? -height : height) }];
  });
  return { ...Object.fromEntries(positions), c1: { x: 0.07, y: 0.56 }, c2: { x: 0.93, y: 0.56 } };
}

/** On a phone, the same two sides are above and below each other. */
const portrait: Readonly<Record<NodeId, Position>> = {
  c1: { x: 0.5, y: 0 },
  n1: { x: 0.25, y: 0.28 },
  n2: { x: 0.75, y: 0.28 },
  n3: { x: 0, y: 0.68 },
  n5: { x: 0.5, y: 0.68 },
  n4: { x: 1, y: 0.68 },
  c2: { x: 0.5, y: 1 },
};

/** Convergence assumes that the mode never changed, because AP mode spreads only the writes that it accepted. */
const modeUnchanged: Assumption = (violations, event) =>
  event.type === "intervention" &&
  event.data.what.type === "set" &&
  event.data.what.parameter === "mode"
    ? [
        ...violations,
        {
          what: `the mode was changed at ${formatSeconds(event.time)}`,
          needs: "this holds only for what is written afterward",
          until: Infinity,
          amend: (what) => (what.type === "set" && what.parameter === "mode" ? null : what),
        },
      ]
    : violations;

/** Returns the name of the mode if it guarantees linearizability, and null otherwise. */
function invariant({ parameters }: Settings): string | null {
  if (parameters["mode"] === "CA") return parameters["silence"] === "stop" ? "CA" : null;
  return parameters["mode"] === "CP" ? "CP" : null;
}

function presetsOf(replicas: readonly NodeId[]) {
  const quorum = majority(replicas.length);
  const [left, right] = [replicas.slice(0, -quorum), replicas.slice(-quorum)];
  return definePresets(
    { ...presetTexts, split: splitText(left, right) },
    {
      split: (world) => [isolate(world, ...left, "c1")],
      "far-from-majority": () => [
        `partition n1 c1 | ${replicas.slice(1, -1).join(" ")} | ${replicas.at(-1)} c2`,
      ],
      conflict: () => ["client c1 write x Home", "client c2 write x Work"],
      deaf: () => replicas.slice(1).map((id) => `cut ${id}>n1`),
      "half-a-write"(world) {
        // The second read needs a majority without n1 and n2.
        if (left.length < 2 || world.nodes.some((node) => node.status !== "up")) return [];
        return [
          "heal",
          "set workload off",
          "set mode CP",
          // By then, earlier operations have finished, so the old value reaches every replica.
          afterMs(world, 2_000, "client c1 write x old"),
          afterMs(world, 4_000, "client c1 write x new"),
          // The queries have arrived and their replies still get back, but the value can reach only n2.
          ...replicas.slice(2).map((id) => afterMs(world, 4_180, `cut n1>${id}`)),
          afterMs(world, 4_800, "crash n1"),
          afterMs(world, 5_000, isolate(world, "n2", ...right.slice(1), "c2")),
          afterMs(world, 5_100, "client c2 read x"),
          afterMs(world, 6_200, isolate(world, ...right, "c2")),
          afterMs(world, 6_300, "client c2 read x"),
        ];
      },
    },
  );
}

function variantOf({ servers = "5", delay = "120ms" }: Choices) {
  const replicas = Array.from({ length: numberOf(servers) }, (_, i) => `n${i + 1}`);
  const layout = layoutOf(replicas);
  const modes = ["CP", "AP", "CA"];
  return {
    nodes: nodesOf(replicas),
    links: linksWith(numberOf(delay)),
    layout,
    presets: presetsOf(replicas),
    metrics: [
      availability("client", layout),
      latencies("latency", readWriteSeries),
      latencies(
        "price",
        modes.map((mode) => ({
          id: mode,
          label: mode,
          counts: (op) => op.outcome === "ok" && op.about["mode"] === mode,
        })),
      ),
      staleReads,
      ...pictures,
    ],
  };
}

/** A CP operation takes four one-way delays, which have to fit in the coordinator's timeout. */
const LIMITS = { maxDelay: 300 * MILLISECOND };

/** CP needs a majority, and AP needs any one replica. CA needs them all, unless it's set to keep serving. */
function blockedBy(world: World, id: NodeId): string | null {
  const { mode, silence } = world.settings.parameters;
  const replicas = world.nodes.filter(({ spec }) => spec.kind === "replica");
  const members = replicas.map(({ spec }) => spec.id);
  if (mode === "CP") return quorumFault(world, id, { ...LIMITS, members });
  const unreachable = quorumFault(world, id, { ...LIMITS, members, size: 1 });
  if (mode === "AP" || unreachable !== null) return unreachable;
  if (silence === "stop") return groupFault(world, members, LIMITS);
  // The replicas agree on who is silent only after crashes and clean partitions.
  const running = replicas.filter(({ status }) => status === "up");
  const isCut = (from: number, to: number) => world.network.link(from, to)?.cut === true;
  for (const { index } of running) {
    const side = running.filter((peer) => !isCut(index, peer.index) || !isCut(peer.index, index));
    const fault = groupFault(
      world,
      side.map(({ spec }) => spec.id),
      LIMITS,
    );
    if (fault !== null) return fault;
  }
  return null;
}

/** A client may lose one operation at each replica that can't serve it, and a second one at the first of them. */
function servedWithin({ parameters: { servers, mode, workload } }: Settings): number {
  const count = numberOf(servers);
  const unusable = count - (mode === "CP" ? majority(count) : 1);
  return (unusable + 1) * (client.timeout + scaleByWorkload(client.thinkHigh, workload));
}

/** Returns links on which a message between replicas takes `delay` simulated µs, give or take a third. */
function linksWith(delay: number) {
  const spread = Math.round(delay / 3);
  return serviceLinks([delay - spread, delay + spread], [5 * MILLISECOND, 15 * MILLISECOND]);
}

export const scenario = lesson({
  id: "cap",
  emblems: { replica: "world-map" },
  version: 3,
  ...variantOf({}),
  variant: variantOf,
  names: {
    c1: "Alice",
    c2: "Bob",
    n1: "A",
    n2: "B",
    n3: "C",
    n4: "D",
    n5: "E",
    n6: "F",
    n7: "G",
    n8: "H",
    n9: "I",
  },
  childNames: {
    "no guarantee": "maybe not",
    c1: "Mia",
    c2: "Ben",
    n1: "Owl",
    n2: "Fox",
    n3: "Bear",
    n4: "Duck",
    n5: "Frog",
    n6: "Cat",
    n7: "Deer",
    n8: "Goat",
    n9: "Mole",
    CP: "careful",
    AP: "quick",
    CA: "hopeful",
    Mode: "The animals are",
    partition: "wall",
    Consistent: "Right place",
    Available: "An answer",
    violated: "broken",
    stale: "old news",
    "the replicas": "the animals",
    error: "not now",
    refusing: "says sorry",
    Saved: "Picked",
    Saving: "Picking",
    majority: "enough",
    version: "note",
    request: "turn",
    "Latest requests": "Latest tries",
    succeeded: "worked",
    Read: "Heard",
    "every 10ms": "tick",
  },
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
    clientsServed({ within: servedWithin, blockedBy }),
  ],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0.1, duplication: 0.1, down: 2 },
  operations: dataOperations,
  keys: ["x", "y"],
  renderers: { replica: view.replicaRenderer, client: view.storeClientRenderer },
  portrait,
  legend: view.storeLegend,
  lab,
  recovery: 12 * SECOND,
  violations: {
    linearizable: ["Stale read (consistency violated)", "Someone got an old answer!"],
    eventual: ["The copies didn’t converge in time", "The copies didn’t match!"],
  },
  counterexamples,
});
