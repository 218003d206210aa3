/** Collects the facts for the pictures of the town, two majorities, the proof, the three guarantees, and the lab. */
import {
  defineChecks,
  metricValue,
  figureMetric,
  fixedPicture,
  formatValue,
  meanDelay,
  MILLISECOND,
  nodeSelectors,
  SECOND,
  type Illustration,
  type Micros,
  type NodeId,
  type NodeState,
  type Siblings,
  type VisualMetric,
  type World,
} from "#sdk";
import { clients, meeting, type Meeting } from "./meeting.ts";
import type { Mode, StoreMessage } from "./messages.ts";
import { settingsOf, type ReplicaContext } from "./state.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, StoreMessage>();
const replicas = nodeSelectors<ReplicaContext>("replica");

/** The replicas that count toward a client's latest request in CP mode, starting with its coordinator. */
export interface Count {
  readonly op: number;
  /** A write counts the replicas that answered its query, and then starts over with those that stored it. */
  readonly phase: "query" | "store";
  readonly isWrite: boolean;
  readonly heard: readonly NodeId[];
  /** The value that each replica had when it answered the query. */
  readonly had: Readonly<Record<NodeId, string | undefined>>;
  readonly isRefused: boolean;
}

/** A client has no count until its coordinator sends a query. */
type Counts = Readonly<Record<NodeId, Count | null>>;

export interface Copy {
  readonly id: NodeId;
  /** More than one value is a conflict. */
  readonly values: readonly string[];
  readonly version: number;
  /** The replica that took the write, whose name breaks a tie between versions. */
  readonly by: NodeId;
}

export interface Majorities {
  readonly copies: readonly Copy[];
  readonly counts: Counts;
}

export interface Town extends Majorities, Omit<Meeting, "results" | "millis"> {
  readonly mode: Mode;
  /** The replicas that take at least a second to get a message from Alice's replica. */
  readonly distant: readonly NodeId[];
  /** Whether this is the first scene, which comes before the lesson names any mode. */
  readonly isIntroduction?: boolean;
}

function copyIn(node: NodeState): Copy {
  const held = replicas.contextOrDisk(node).copies?.["x"] ?? [];
  const values = held.map(({ value }) => formatValue(value));
  const { counter, by } = held[0]?.tag ?? { counter: 0, by: node.spec.id };
  return { id: node.spec.id, values, version: counter, by };
}

const copiesIn = (world: World): Copy[] => replicas.all(world).map(copyIn);

/** Counts a reply, unless it's late: the request has moved on, been refused, or already has a majority. */
const countReply =
  (phase: Count["phase"]) =>
  (
    counts: Counts,
    reply: { client: NodeId; op: number; versions?: Siblings },
    { peer }: { peer: NodeId },
    world: World,
  ) => {
    const count = counts[reply.client];
    if (count?.op !== reply.op || count.phase !== phase || count.heard.includes(peer))
      return counts;
    if (count.isRefused || 2 * count.heard.length > replicas.names(world).length) return counts;
    const newest = reply.versions?.[0];
    const had = newest ? { ...count.had, [peer]: formatValue(newest.value) } : count.had;
    return { ...counts, [reply.client]: { ...count, heard: [...count.heard, peer], had } };
  };

const majorities = defineMetric<Counts>({
  id: "majority",
  start: () => ({}),
  on: {
    call: (counts, { node }) => ({ ...counts, [node]: null }),
    send: {
      Query(counts, { client, op }, { node }, world) {
        if (counts[client]?.op === op) return counts;
        const isWrite = replicas.getContext(world.node(node))?.current?.request.f === "write";
        const had = { [node]: copyIn(world.node(node)).values[0] };
        const count: Count = { op, phase: "query", isWrite, heard: [node], had, isRefused: false };
        return { ...counts, [client]: count };
      },
      Store(counts, { client }, { node }) {
        const count = counts[client];
        if (!count?.isWrite || count.phase === "store") return counts;
        return { ...counts, [client]: { ...count, phase: "store", heard: [node] } };
      },
    },
    deliver: { QueryReply: countReply("query"), StoreReply: countReply("store") },
    log: {
      refused: (counts, { client }) =>
        counts[client] ? { ...counts, [client]: { ...counts[client], isRefused: true } } : counts,
    },
  },
  read: () => [],
  figure: (counts, world): Illustration<Majorities> => ({
    type: "illustration",
    name: "cap/majorities",
    title: "Who answered?",
    facts: { copies: copiesIn(world), counts },
  }),
});

/** Returns the part of a metric that keeps the states of two others. */
function combine<A, B>(
  first: Pick<VisualMetric<A>, "start" | "observe">,
  second: Pick<VisualMetric<B>, "start" | "observe">,
): Pick<VisualMetric<readonly [A, B]>, "start" | "observe"> {
  return {
    start: (world) => [first.start(world), second.start(world)],
    observe(state, ...step) {
      const next = [first.observe(state[0], ...step), second.observe(state[1], ...step)] as const;
      return next.every((part, i) => part === state[i]) ? state : next;
    },
  };
}

type TownState = readonly [Meeting, Counts];

/** Combines the clients' plans with their counts. */
const town: VisualMetric<TownState> = {
  id: "town",
  ...combine(meeting, majorities),
  read: () => [],
  figure: ([{ places, waits, wasStale, wasRefused }, counts], world): Illustration<Town> => ({
    type: "illustration",
    name: "cap/town",
    title: "Do c1 and c2 agree?",
    facts: {
      ...{ places, waits, wasStale, wasRefused, counts },
      distant: replicas
        .names(world)
        .slice(1)
        .filter((id) => meanDelay(world, "n1", id) >= SECOND),
      copies: copiesIn(world),
      mode: settingsOf(world.settings).mode,
    },
  }),
};

const introduction: typeof town = {
  ...town,
  id: "introduction",
  figure(state, world): Illustration<Town> {
    const figure = town.figure!(state, world) as Illustration<Town>;
    return { ...figure, facts: { ...figure.facts, isIntroduction: true } };
  },
};

/** Scene 6's exercise draws every link between the town's replicas. */
const resends: typeof town = {
  ...town,
  id: "resends",
  figure: (state, world): Illustration<Town> => ({
    ...(town.figure!(state, world) as Illustration<Town>),
    name: "cap/resends",
  }),
};

export interface Wires extends Town {
  /** The hops by which replicas have forwarded the latest read. */
  readonly route: readonly (readonly [from: NodeId, to: NodeId])[];
}

const route = defineMetric<Wires["route"]>({
  id: "route",
  start: () => [],
  on: {
    deliver: {
      Read: () => [],
      // A replica resends a forward until it gets a reply.
      Forward: (hops, { f }, { peer, node }) =>
        f === "read" && !hops.some(([from]) => from === peer)
          ? [...hops, [peer, node] as const]
          : hops,
    },
  },
  read: () => [],
});

/** Draws the town's links one by one, for scene 2's exercise and the final challenge. */
const wires: VisualMetric<readonly [TownState, Wires["route"]]> = {
  id: "wires",
  ...combine(town, route),
  read: () => [],
  figure([state, hops], world): Illustration<Wires> {
    const figure = town.figure!(state, world) as Illustration<Town>;
    return { ...figure, name: "cap/wires", facts: { ...figure.facts, route: hops } };
  },
};

/** When Alice's latest write and Bob's read reached his replica in AP mode, in whole ms since she sent the write. */
interface Race {
  readonly began: Micros;
  readonly write: number | null;
  readonly read: number | null;
}

const finish =
  (runner: "write" | "read") =>
  (state: Race, _: unknown, { node, time }: { node: NodeId; time: Micros }, world: World): Race =>
    state[runner] === null && node === replicas.names(world).at(-1)
      ? { ...state, [runner]: Math.round((time - state.began) / MILLISECOND) }
      : state;

const race = defineMetric<Race>({
  id: "race",
  start: () => ({ began: 0, write: null, read: null }),
  on: {
    call: (state, { node, time }) =>
      node === "c1" ? { began: time, write: null, read: null } : state,
    deliver: {
      Replicate: finish("write"),
      Read: finish("read"),
    },
  },
  read: () => [],
});

export interface Distances extends Town {
  /** How each client's latest request went, such as “took 0.6 s.” */
  readonly results: Readonly<Record<NodeId, string | undefined>>;
  readonly millis: Meeting["millis"];
  /** The mean latency between Bob's replica and each of its peers, starting with Bob. */
  readonly roads: readonly { readonly peer: NodeId; readonly latency: Micros }[];
  /** How many ms before the read the write arrived, or null until both have. */
  readonly lead: number | null;
}

const distances: VisualMetric<readonly [TownState, Race]> = {
  id: "distances",
  ...combine(town, race),
  read: ([[{ results, millis }]]) => [
    metricValue(
      "wait",
      "c1’s latest wait",
      results["c1"]?.startsWith("took") ? millis["c1"]! : null,
      { unit: "ms" },
    ),
  ],
  figure([state, times], world): Illustration<Distances> {
    const { facts } = town.figure!(state, world) as Illustration<Town>;
    const all = replicas.all(world);
    const roads = [world.node("c2"), ...all.slice(0, -1)].map(({ spec }) => ({
      peer: spec.id,
      latency: meanDelay(world, all.at(-1)!.spec.id, spec.id),
    }));
    const lead = times.read === null || times.write === null ? null : times.read - times.write;
    return {
      type: "illustration",
      name: "cap/distances",
      title: "How far apart are the replicas?",
      facts: {
        ...facts,
        roads,
        results: state[0].results,
        millis: state[0].millis,
        lead,
      },
    };
  },
};

export interface Cluster extends Majorities {
  readonly mode: Mode;
  /** The replica that each client last sent a request to, or null while the client is down. */
  readonly targets: readonly (NodeId | null)[];
}

/** The lab's picture, which has room for five replicas. */
const cluster: typeof majorities = {
  ...majorities,
  id: "cluster",
  figure: (counts, world): Illustration<Cluster> | null =>
    replicas.all(world).length > 5
      ? null
      : {
          type: "illustration",
          name: "cap/cluster",
          title: "Who gets an answer?",
          facts: {
            counts,
            copies: copiesIn(world),
            mode: settingsOf(world.settings).mode,
            targets: clients.all(world).map((node) => clients.getContext(node)?.target ?? null),
          },
        },
};

/** Alice's replica and Bob's. */
export type Proof = readonly [Copy, Copy];

const proof = figureMetric("proof", (world): Illustration<Proof> => {
  const all = replicas.all(world);
  const facts = [copyIn(all[0]!), copyIn(all.at(-1)!)] as const;
  return {
    type: "illustration",
    name: "cap/proof",
    title: "The proof: try every option",
    facts,
  };
});

const guarantees = fixedPicture("guarantees", { name: "cap/guarantees", title: "The CAP theorem" });
const base = fixedPicture("base", { name: "cap/base", title: "What just happened spells BASE" });
const pacelc = fixedPicture("pacelc", { name: "cap/pacelc", title: "Two choices spell PACELC" });

export const pictures = [
  base,
  pacelc,
  town,
  introduction,
  wires,
  resends,
  distances,
  majorities,
  cluster,
  proof,
  guarantees,
];
