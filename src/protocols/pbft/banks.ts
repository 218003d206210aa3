/** Collects the facts for the pictures of the banks and of one request's messages. */
import {
  figureMetric,
  fixedPicture,
  formatValue,
  nodeSelectors,
  ruleOn,
  type ClientContext,
  type Illustration,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import { nameOf, type Vote } from "./messages.ts";
import { certificateOf, counted, needed } from "./ordering.ts";
import { replicas } from "./selectors.ts";
import { COMMIT_QUORUM, isPrimary, PREPARE_QUORUM, primaryOf, type Replica } from "./state.ts";

export interface Tally {
  /** The replicas whose votes match, up to the number that is needed. */
  readonly voters: readonly NodeId[];
  /** It's 0 if the phase is turned off. */
  readonly needs: number;
}

export interface Bank {
  readonly id: NodeId;
  readonly isLiar: boolean;
  readonly isPrimary: boolean;
  readonly view: number;
  /** The request that the tallies are about: the one that a scene follows, or in the lab the next to execute. */
  readonly request: string | null;
  readonly seq: number | null;
  /** The primary that signed its pre-prepare, and the view in which it did. */
  readonly proposal: { readonly by: NodeId; readonly view: number } | null;
  readonly prepares: Tally;
  readonly commits: Tally;
  readonly hasCertificate: boolean;
  /** This is the request that the bank already executed as `seq`, if it differs from `request`. */
  readonly executedInstead: string | null;
  /** Where this bank's gold is. */
  readonly gold: string | null;
  /** Whether `gold` is only where it went first, because the picture leaves out a later shipment. */
  readonly hasMovedOn?: boolean;
}

export interface Banks {
  readonly banks: readonly Bank[];
  readonly clients: readonly NodeId[];
  /** Whether correct replicas have executed different requests under one number. */
  readonly isSplit: boolean;
  /** Whether this is the lab's picture, in which the clients can be clicked and their cut links are drawn. */
  readonly isLab: boolean;
  /** How much the picture shows: just the logs, the votes too, or also the views and their timers. */
  readonly detail: "logs" | "votes" | "views";
  /** The sequence number whose votes a scene shows. The default is 1. */
  readonly follows?: number;
  /** If it's set, the picture features the letters between these replicas. */
  readonly between?: readonly NodeId[];
  /** If it's set, the picture features this phase's letters, and keeps them after they arrive. */
  readonly phase?: "pre-prepare" | "view-change";
  /** Whether the picture leaves out a liar's own log and gold, about which PBFT promises nothing. */
  readonly hidesLiars?: boolean;
  /** Whether the learner writes the primary's pre-prepares. */
  readonly isForging?: boolean;
  /** Whether the learner's attack is over, because every honest bank has executed the same request as #1. */
  readonly isFoiled?: boolean;
  /** If it's set, the picture times the first request. */
  readonly wait?: { readonly asked: Micros; readonly answered?: Micros };
  /** The replies to the timed request that have reached the client. */
  readonly replies?: Readonly<Record<NodeId, { readonly at: Micros; readonly isLie: boolean }>>;
}

export interface Roads extends Pick<Banks, "banks" | "hidesLiars" | "isSplit"> {
  readonly cities: readonly [string, string];
  /** Whether each bank shows the votes that it counted in its latest phase. */
  readonly showsVotes?: boolean;
}

const clients = nodeSelectors<ClientContext>("client");
const NO_VOTES: Tally = { voters: [], needs: 0 };
/** The pictures have room for this many replicas and clients. */
const [SHOWN, CLIENTS] = [4, 2];

function progressOf(replica: Replica, isLab: boolean, follows = 1) {
  const { log, executed } = replica;
  const slot = isLab ? (log[executed + 1] ?? log[executed]) : log[follows];
  const tally = (type: Vote["type"]): Tally => {
    const needs = needed(replica, type);
    const voters = slot ? counted(replica, type, slot) : [];
    // A replica's own vote comes first, so that later ones don't push it out of the picture.
    const own = voters.filter((id) => id === replica.id);
    return { needs, voters: [...new Set([...own, ...voters])].slice(0, needs) };
  };
  const done = slot && replica.done[slot.prePrepare.seq];
  const prepares = tally("Prepare");
  return {
    isPrimary: isPrimary(replica),
    request: slot ? nameOf(slot.digest) : null,
    seq: slot?.prePrepare.seq ?? null,
    proposal: slot
      ? { by: primaryOf(replica, slot.prePrepare.view), view: slot.prePrepare.view }
      : null,
    prepares,
    commits: tally("Commit"),
    hasCertificate:
      prepares.needs > 0 && slot !== undefined && certificateOf(replica, slot) !== null,
    executedInstead: done && done !== slot?.digest ? nameOf(done) : null,
  };
}

const DOWN = {
  isPrimary: false,
  request: null,
  seq: null,
  proposal: null,
  prepares: NO_VOTES,
  commits: NO_VOTES,
  hasCertificate: false,
  executedInstead: null,
};

/** Returns a scene's title, which names the rule that the banks follow. */
function ruleIn({ settings }: World): string {
  if (!ruleOn(settings, PREPARE_QUORUM)) return "The banks ship wherever the primary says";
  return ruleOn(settings, COMMIT_QUORUM)
    ? "The banks vote before they ship the gold"
    : "The banks skip the commit phase";
}

export function banksIn(
  world: World,
  isLab: boolean,
  look: Pick<Banks, "detail" | "between" | "phase" | "isForging" | "follows" | "hidesLiars"> = {
    detail: "views",
  },
): Illustration<Banks> {
  const nodes = replicas.all(world).slice(0, SHOWN);
  const executed = nodes
    .filter(({ traitor }) => traitor === null)
    .flatMap((node) => Object.entries(replicas.contextOrDisk(node).done ?? {}));
  const last = new Map(executed);
  // The second client stays out of a scene until it has a part in it.
  const showsAll = isLab || !ruleOn(world.settings, PREPARE_QUORUM);
  const hasAsked = (id: NodeId) => Boolean(clients.getContext(world.node(id))?.operation);
  return {
    type: "illustration",
    name: "pbft/banks",
    title: isLab ? "Where does the gold go?" : ruleIn(world),
    facts: {
      banks: nodes.map((node): Bank => {
        const replica = replicas.getContext(node);
        const { view = 0, service } = replicas.contextOrDisk(node);
        const gold = service?.value ? formatValue(service.value) : null;
        return {
          id: node.spec.id,
          isLiar: node.traitor !== null,
          view,
          gold,
          ...(replica ? progressOf(replica, isLab, look.follows) : DOWN),
        };
      }),
      clients: clients
        .names(world)
        .slice(0, CLIENTS)
        .filter((id, i) => i === 0 || showsAll || hasAsked(id)),
      isSplit: executed.some(([seq, digest]) => last.get(seq) !== digest),
      isLab,
      ...look,
    },
  };
}

function roadsIn(world: World, cities: Roads["cities"], hidesLiars = true): Illustration<Roads> {
  const { banks, isSplit } = banksIn(world, false).facts;
  return {
    type: "illustration",
    name: "pbft/roads",
    title: ruleIn(world),
    facts: { banks, isSplit, cities, hidesLiars },
  };
}

const splitIn = (world: World) => roadsIn(world, ["Oslo", "Rome"]);
const heistIn = (world: World) => roadsIn(world, ["Atlantis", "Oslo"]);

const honestBanks = (id: string, look: Pick<Banks, "detail" | "between" | "phase" | "follows">) =>
  figureMetric(id, (world) => banksIn(world, false, { ...look, hidesLiars: true }));

/** Shows the attack on #1. A later shipment to Rome would look like a success, so each truck stays at its first stop. */
function attackIn(world: World): Illustration<Banks> | Illustration<Roads> {
  const town = banksIn(world, false, { detail: "views", hidesLiars: true });
  // The town gives way to the roads once the learner has split the gold.
  if (town.facts.isSplit) return splitIn(world);
  const banks = town.facts.banks.map((bank): Bank => {
    const first = replicas.contextOrDisk(world.node(bank.id)).done?.[1];
    const gold = first ? nameOf(first) : null;
    return { ...bank, gold, hasMovedOn: gold !== bank.gold };
  });
  const isFoiled = banks.every(({ isLiar, gold }) => isLiar || gold !== null);
  return { ...town, facts: { ...town.facts, banks, isFoiled } };
}

/** The lesson's pictures of the banks. Each scene uses the one with the least detail that it needs. */
export const towns = [
  honestBanks("logs", { detail: "logs" }),
  honestBanks("votes-on-read", { detail: "votes", follows: 2 }),
  honestBanks("votes", { detail: "votes" }),
  honestBanks("banks", { detail: "views" }),
  honestBanks("c-and-d", { detail: "views", between: ["r2", "r3"] }),
  figureMetric("lies", (world) => ({
    ...banksIn(world, false, {
      detail: "votes",
      phase: "pre-prepare",
      isForging: true,
      hidesLiars: true,
    }),
    title: "What will you tell each backup?",
  })),
  honestBanks("proposals", { detail: "views", phase: "pre-prepare" }),
  figureMetric("silence", (world) => ({
    ...banksIn(world, false, { detail: "views", phase: "pre-prepare", hidesLiars: true }),
    title: "What if the primary goes silent?",
  })),
  figureMetric("complaints", (world) => ({
    ...banksIn(world, false, { detail: "views", phase: "view-change", hidesLiars: true }),
    title: "The backups ask for a new primary",
  })),
  figureMetric("attack", attackIn),
  figureMetric("teller", (world) => ({
    ...banksIn(world, false),
    name: "pbft/teller",
    title: "What has r3 heard?",
  })),
  fixedPicture("headcount", {
    name: "pbft/headcount",
    title: "Two quorums that overlap as little as possible",
  }),
  figureMetric("bern-or-lima", (world) => roadsIn(world, ["Bern", "Lima"], false)),
  figureMetric("roads", splitIn),
  figureMetric("roads-and-votes", (world): Illustration<Roads> => {
    const picture = splitIn(world);
    return { ...picture, facts: { ...picture.facts, showsVotes: true } };
  }),
  figureMetric("heist", (world) => ({
    ...heistIn(world),
    title: "What if no one signs anything?",
  })),
  figureMetric("convoy", (world) => ({
    ...heistIn(world),
    name: "pbft/convoy",
    title: "The same heist, twice",
  })),
];

export const labBanks = figureMetric("banks-lab", (world) =>
  replicas.all(world).length > SHOWN || clients.all(world).length > CLIENTS
    ? null
    : banksIn(world, true),
);

export interface Pattern {
  readonly nodes: readonly NodeId[];
  readonly phases: readonly {
    readonly name: string;
    readonly hops: readonly (readonly [from: NodeId, to: NodeId])[];
  }[];
}

/** Rebuilds the first request's messages from what the replicas hold, as in Figure 1 of the paper. */
export const pattern = figureMetric("pattern", (world): Illustration<Pattern> => {
  const client = clients.names(world)[0]!;
  const ids = replicas.names(world).slice(0, SHOWN);
  const involved = ids
    .flatMap((id) => replicas.getContext(world.node(id)) ?? [])
    .filter(({ log }) => log[1]);
  const votes = (type: Vote["type"]) =>
    involved.flatMap(({ id, votes: heard }) =>
      ids.filter((from) => heard[type][1]?.[from]).map((from) => [from, id] as const),
    );
  const phases = [
    { name: "request", hops: involved.length > 0 ? ids.map((id) => [client, id] as const) : [] },
    {
      name: "pre-prepare",
      hops: involved
        .filter((one) => !isPrimary(one))
        .map((one) => [primaryOf(one, one.view), one.id] as const),
    },
    { name: "prepare", hops: votes("Prepare") },
    { name: "commit", hops: votes("Commit") },
    {
      name: "reply",
      hops: involved.filter(({ executed }) => executed > 0).map(({ id }) => [id, client] as const),
    },
  ];
  return {
    type: "illustration",
    name: "pbft/pattern",
    title: "The messages for one request",
    facts: { nodes: [client, ...ids], phases },
  };
});
