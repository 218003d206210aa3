/** Collects the facts for the pictures of the online store, of a write-back, and of two writes' order. */
import {
  compareTags,
  defineChecks,
  figureMetric,
  formatValue,
  meanDelay,
  ruleOn,
  type Illustration,
  type Micros,
  type NodeId,
  type Tag,
  type World,
} from "#sdk";
import type { DynamoMessage } from "./messages.ts";
import { homeIn, replicasOf } from "./selectors.ts";
import { quorumsOf, STRICT_QUORUM, type DynamoDisk } from "./state.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, DynamoMessage>();

/** The address that every run starts with. Writing it isn't part of the story. */
const FIRST_CITY = "Rome";
const MAX_REQUESTS = 3;
const MAX_STAND_INS = 2;

/** A read or a write of x, with its quorum so far. */
export interface Round {
  readonly client: NodeId;
  readonly op: number;
  readonly isWrite: boolean;
  readonly coordinator: NodeId;
  readonly need: number;
  /** The city that each member of the quorum acknowledged or reported. */
  readonly heard: Readonly<Record<NodeId, string>>;
  /** The timestamp of each city that a read heard about. The lab doesn't record these. */
  readonly stamps?: Readonly<Record<string, Micros>>;
  /** The city of each replica that acknowledged a write without storing it, because its own copy looked newer. */
  readonly kept?: Readonly<Record<NodeId, string>>;
  /** The city that is being written, or that the read found. */
  readonly city: string;
  readonly stage: "open" | "done" | "failed";
  /** Whether the client has its response. */
  readonly isOver: boolean;
  /** How long the client waited for that response. The lab doesn't record this. */
  readonly waited?: Micros;
}

export interface Copy {
  readonly id: NodeId;
  readonly isStandIn: boolean;
  readonly city: string | null;
  readonly stamp: Micros;
  /** The replicas that it holds an overdue hint for. */
  readonly owes: readonly NodeId[];
}

/** The round trips that a request takes when the first replica coordinates it. */
export interface Trips {
  /** The round trip between a client and the first replica. */
  readonly client: Micros;
  /** The round trip from the first replica to each of the others. */
  readonly replicas: readonly { readonly id: NodeId; readonly time: Micros }[];
}

/** A finished read of x in the lab, which stands for an order. */
export interface Order {
  readonly client: NodeId;
  readonly at: Micros;
  /** The city that the read returned, if any. */
  readonly city: string | null;
  readonly outcome: "fresh" | "stale" | "failed";
}

export interface Store {
  readonly clients: readonly NodeId[];
  readonly copies: readonly Copy[];
  /** The latest requests, starting with a write if there has been one. */
  readonly rounds: readonly Round[];
  /** Where Alice lives: the city that was written last in real time, unless a rival wrote it. */
  readonly home: string;
  readonly sizes: { readonly n: number; readonly r: number; readonly w: number };
  /** Whether spares may count toward a quorum. */
  readonly isSloppy?: boolean;
  /** Set when a beat isn't about overlap, so that the picture doesn't point it out. */
  readonly isPlain?: boolean;
  /** Set when Bob's write competes with Alice's, so that the picture compares the two write quorums. */
  readonly isRace?: boolean;
  /** Set when the learner plans around the round trips, so that the picture shows waits instead of the overlap. */
  readonly trips?: Trips;
  /** Set in the lab, whose picture has every server and the latest orders. */
  readonly lab?: { readonly isSloppy: boolean; readonly orders: readonly Order[] };
}

type Rounds = readonly Round[];

export function copyIn(world: World, id: NodeId, isStandIn: boolean): Copy {
  const { copies, hints = {} } = world.node(id).disk as DynamoDisk;
  const owes = Object.keys(hints).filter((to) => hints[to]!["x"]?.overdue);
  const version = copies?.["x"] ?? hints[owes[0] ?? ""]?.["x"];
  const city = version ? formatValue(version.value) : null;
  return { id, isStandIn, city, stamp: version?.tag.counter ?? 0, owes };
}

function copiesIn(world: World): Copy[] {
  const home = homeIn(world, "x");
  const others = replicasOf(world).flatMap(({ spec: { id } }) => (home.includes(id) ? [] : id));
  const standIns = ruleOn(world.settings, STRICT_QUORUM) ? [] : others.slice(0, MAX_STAND_INS);
  // The stand-ins follow the first replica, because they share its side of the lesson's partition.
  return home.toSpliced(1, 0, ...standIns).map((id) => copyIn(world, id, standIns.includes(id)));
}

/** Applies a change to the client's latest request. */
function amend(rounds: Rounds, client: NodeId, change: (round: Round) => Partial<Round>): Rounds {
  const i = rounds.findLastIndex((round) => round.client === client);
  return i < 0 ? rounds : rounds.with(i, { ...rounds[i]!, ...change(rounds[i]!) });
}

/** Adds a replica to a quorum that is still open. An acknowledgment has no city of its own. */
const join = (op: number, id: NodeId, city?: string, stamp?: Micros) => (round: Round) =>
  round.op === op && round.stage === "open"
    ? {
        heard: { ...round.heard, [id]: city ?? round.city },
        stamps: { ...round.stamps, ...(city && stamp ? { [city]: stamp } : {}) },
      }
    : {};

const end =
  (stage: Round["stage"]) =>
  (rounds: Rounds, { client, value }: { readonly client: NodeId; readonly value: unknown }) =>
    amend(rounds, client, ({ isWrite }) =>
      isWrite ? { stage } : { stage, city: formatValue(value) },
    );

function factsOf(rounds: Rounds, world: World, clients: readonly NodeId[]): Store {
  const { n, r, w } = quorumsOf(world.settings);
  const home = rounds.findLast(({ isWrite }) => isWrite)?.city ?? FIRST_CITY;
  const isSloppy = !ruleOn(world.settings, STRICT_QUORUM);
  return { clients, copies: copiesIn(world), rounds, home, sizes: { n, r, w }, isSloppy };
}

function titleOf(world: World, clients: readonly NodeId[]): string {
  if (clients.includes("c3")) return "What does Carol read?";
  return ruleOn(world.settings, STRICT_QUORUM)
    ? "Where does the order go?"
    : "Who has the new address?";
}

const storeWith =
  (...clients: NodeId[]) =>
  (rounds: Rounds, world: World): Illustration<Store> => ({
    type: "illustration",
    name: "quorum/store",
    title: titleOf(world, clients),
    facts: factsOf(rounds, world, clients),
  });

const store = defineMetric<Rounds>({
  id: "store",
  start: () => [],
  on: {
    deliver: {
      ClientRequest(rounds, { op, operation: { f, key, value } }, { node, peer }, world) {
        if (key !== "x" || value === FIRST_CITY) return rounds;
        const isWrite = f === "write";
        const { r, w } = quorumsOf(world.settings);
        const own = (world.node(node).disk as DynamoDisk).copies?.["x"];
        const city = formatValue(isWrite ? value : own?.value);
        const round: Round = {
          ...{ client: peer, op, isWrite, coordinator: node, need: isWrite ? w : r },
          ...{ heard: { [node]: city }, city, stage: "open", isOver: false },
          stamps: own && !isWrite ? { [city]: own.tag.counter } : {},
        };
        // A write starts a new story, unless it competes with another client's.
        const last = rounds.at(-1);
        if (isWrite) return last?.isWrite && last.client !== peer ? [last, round] : [round];
        return [...(rounds.length < MAX_REQUESTS ? rounds : rounds.toSpliced(1, 1)), round];
      },
      WriteAck: (rounds, { client, op }, { peer }, world) =>
        amend(rounds, client, (round) => {
          const joined = join(op, peer)(round);
          const own = (world.node(peer).disk as DynamoDisk).copies?.["x"];
          const city = own ? formatValue(own.value) : round.city;
          return joined.heard && city !== round.city
            ? { ...joined, kept: { ...round.kept, [peer]: city } }
            : joined;
        }),
      ReadResponse: (rounds, { client, op, version }, { peer }) =>
        amend(rounds, client, join(op, peer, formatValue(version?.value), version?.tag.counter)),
    },
    log: {
      "read-done": end("done"),
      "write-done": end("done"),
      "read-failed": end("failed"),
      "write-failed": end("failed"),
    },
    return: (rounds, { node, time, data }) =>
      amend(rounds, node, () => ({ isOver: true, waited: time - data.began })),
  },
  read: () => [],
  figure: storeWith("c1", "c2"),
});

const storeWithCarol: typeof store = {
  ...store,
  id: "store-with-carol",
  figure: storeWith("c1", "c2", "c3"),
};

const plainStore: typeof store = {
  ...store,
  id: "plain-store",
  figure(rounds, world): Illustration<Store> {
    const picture = storeWith("c1", "c2")(rounds, world);
    return { ...picture, facts: { ...picture.facts, isPlain: true } };
  },
};

const comparedStore: typeof store = {
  ...store,
  id: "compared-store",
  figure: (rounds, world): Illustration<Store> => ({
    ...storeWith("c1", "c2")(rounds, world),
    name: "quorum/compared",
  }),
};

const rivalStore: typeof store = {
  ...store,
  id: "rival-store",
  figure(rounds, world): Illustration<Store> {
    const picture = storeWith("c1", "c2")(rounds, world);
    const home = rounds.find(({ isWrite }) => isWrite)?.city ?? FIRST_CITY;
    return {
      ...picture,
      title: "Who hears “saved”?",
      facts: { ...picture.facts, home, isRace: true },
    };
  },
};

const distantStore: typeof store = {
  ...store,
  id: "distant-store",
  figure(rounds, world): Illustration<Store> {
    const picture = storeWith("c1", "c2")(rounds, world);
    const [first, ...others] = homeIn(world, "x");
    const tripTo = (id: NodeId) => meanDelay(world, first!, id) + meanDelay(world, id, first!);
    const trips = {
      client: tripTo("c1"),
      replicas: others.map((id) => ({ id, time: tripTo(id) })),
    };
    return {
      ...picture,
      title: "How long does each request take?",
      facts: { ...picture.facts, trips },
    };
  },
};

const writeBack = figureMetric("write-back", (): Illustration<null> => ({
  type: "illustration",
  name: "quorum/write-back",
  title: "When is it safe to answer c2?",
  facts: null,
}));

const versions = figureMetric("versions", (): Illustration<null> => ({
  type: "illustration",
  name: "quorum/versions",
  title: "The fix: number the versions",
  facts: null,
}));

export interface Stamped {
  readonly city: string;
  readonly tag: Tag;
  /** When the write really happened. */
  readonly at: Micros;
}

const timestamps = defineMetric<readonly Stamped[]>({
  id: "timestamps",
  start: () => [],
  on: {
    send: {
      WriteRequest: (writes, { key, version: { value, tag } }, { time }) =>
        key !== "x" || writes.some((write) => compareTags(write.tag, tag) === 0)
          ? writes
          : [...writes.slice(-1), { city: formatValue(value), tag, at: time }],
    },
  },
  read: () => [],
  figure: (facts): Illustration<readonly Stamped[]> => ({
    type: "illustration",
    name: "quorum/timestamps",
    title: "Which write counts as the last?",
    facts,
  }),
});

export const pictures = [
  store,
  plainStore,
  comparedStore,
  rivalStore,
  distantStore,
  storeWithCarol,
  writeBack,
  versions,
  timestamps,
];
