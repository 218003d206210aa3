/** Collects the facts for the picture of the kitchen: the ring as a round table, and each server's shelf. */
import {
  clockwiseFrom,
  defineChecks,
  figureMetric,
  fixedPicture,
  fingerprint,
  numeral,
  virtualNodes,
  type Illustration,
  type NodeId,
  type Ring,
  type World,
} from "#sdk";
import { awaited, ringIn, ringOf, ringPosition } from "./figure.ts";
import { PLACEMENT_NAMES, tableOf } from "./placement.ts";
import { changeIn, keysIn, nodesIn, storeOf } from "./selectors.ts";
import type { NodeContext } from "./state.ts";
import { emblemOf, firstValue, isMenu } from "./values.ts";
import { colorOf } from "./view.ts";

/** The key of the story's pizza recipe. */
const PIZZA = "k16";
/** The longest wait for a recipe that `final-challenge.md` allows, in µs. */
const MAX_WAIT = 500_000;
/** The most virtual nodes per server that get a label. */
const MAX_LABELED = 3;

export interface Server {
  readonly id: NodeId;
  readonly epoch: number;
  readonly isMember: boolean;
  /** Whether the latest change retired it. */
  readonly hasLeft: boolean;
  /** Its number under mod N, or its only position on the ring. */
  readonly label: string | null;
  /** Its positions on the ring, from 0 to 1, if there are few enough to label. */
  readonly seats: readonly number[];
  readonly count: number;
  /** The recipes on its disk. A sent one is kept only until it's acknowledged. */
  readonly shelf: readonly { readonly emblem: string; readonly isSent: boolean }[];
}

export interface Kitchen extends Pick<Ring, "points" | "keys" | "lookup"> {
  readonly headline: NonNullable<Ring["headline"]>;
  readonly servers: readonly Server[];
  /** The members' positions, from 0 to 1. The `points` also include those of a server that just left. */
  readonly occupied: readonly number[];
  /** Each key's server before the latest change. */
  readonly formerOwners: Readonly<Record<string, NodeId>>;
  /** The keys that the latest join moved from one old server to another. */
  readonly wasted: readonly string[];
  /** The keys that aren't on any disk or in flight. */
  readonly lost: readonly string[];
  /** The recipes that have moved twice, if the picture is about that. */
  readonly movedTwice: readonly string[];
  /** Whether the headline adds up the moves of several changes. */
  readonly hasTally: boolean;
  /** The clients whose latest request is about a recipe. */
  readonly cooks: readonly NodeId[];
  /** Whether the latest read took longer than the final challenge allows. */
  readonly wasSlow: boolean;
  /** Whether to draw Bob even before he makes a request. */
  readonly hasBob: boolean;
  /** The arithmetic for the pizza under mod N, or null under any other placement. */
  readonly division: {
    readonly hash: string;
    readonly by: number;
    readonly remainder: number;
  } | null;
  /** The other servers that would have the pizza with three replicas, if the picture is about that. */
  readonly replicas: readonly NodeId[];
  /** The only keys to draw, while the lesson builds the ring step by step. */
  readonly only: readonly string[] | null;
  /** The keys that the story is about. A phone draws them large, and the others as dots. */
  readonly featured?: readonly string[];
  /** The positions of one server, if the picture is about the arcs that end there. */
  readonly spotlight: readonly number[] | null;
  /** What one step or round is about: the hash before it's divided, A's virtual nodes, or the final's smaller shelves. */
  readonly topic?: "hash" | "names" | "limit";
}

/** Returns the positions of a server's first `length` virtual nodes. */
const seatsOf = (id: NodeId, length: number) =>
  Array.from({ length }, (_, n) => ringPosition(fingerprint(`${id}#${n}`)));

function serversIn(world: World, ring: Ring, spares: readonly NodeId[]): Server[] {
  const { now, before } = changeIn(world);
  const isOnRing = now.placement === "ring";
  return nodesIn(world).flatMap((node, i) => {
    const { id } = node.spec;
    const isMember = now.members.includes(id);
    const hasLeft = !isMember && !!before?.members.includes(id);
    if (!isMember && !hasLeft && !spares.includes(id)) return [];
    const stored = Object.keys(storeOf(node));
    const sent = Object.values((node.disk as Partial<NodeContext>).sending ?? {}).flat();
    const length = isOnRing && now.virtual <= MAX_LABELED ? now.virtual : 0;
    return {
      id,
      epoch: colorOf(id),
      isMember,
      hasLeft,
      label: ring.nodes[i]!.label ?? null,
      seats: seatsOf(id, length),
      count: stored.length,
      shelf: isMenu(keysIn(world))
        ? stored.map((key) => ({
            emblem: emblemOf(key, storeOf(node)[key]!.value),
            isSent: sent.includes(key),
          }))
        : [],
    };
  });
}

/** Returns the keys that are on some disk or in flight, and a headline that puts any lost keys first. */
function stockIn(world: World, { keys, headline }: Ring) {
  const stored = new Set(nodesIn(world).flatMap((node) => Object.keys(storeOf(node))));
  const kept = keys.filter(({ id, carrier }) => stored.has(id) || carrier !== undefined);
  const title = `${keys.length - kept.length} of ${keys.length}`;
  const loss = { title, text: "keys lost", severity: "bad" } as const;
  return { kept, headline: kept.length < keys.length ? loss : headline! };
}

function wastedIn(world: World, { keys }: Ring): string[] {
  const { now, before } = changeIn(world);
  if (!before || now.members.length <= before.members.length) return [];
  return keys
    .filter(({ moved, node }) => moved && before.members.includes(node))
    .map(({ id }) => id);
}

interface Requests {
  readonly asked: string | null;
  /** When the latest request for a recipe was made, in µs. */
  readonly askedAt: number;
  readonly wasSlow: boolean;
  readonly cooks: readonly NodeId[];
  /** The servers that each recipe has been stored on. */
  readonly trips: Readonly<Record<string, readonly NodeId[]>>;
}

interface Options {
  /** The servers to draw even while they aren't members. */
  readonly spares?: readonly NodeId[];
  readonly name?: Illustration["name"];
  readonly copies?: number;
  readonly countsMoves?: boolean;
  /** Whether a key stays marked as moved during later changes. */
  readonly keepsMarks?: boolean;
  /** Whether the headline gives the largest load while no keys are moving. */
  readonly showsBusiest?: boolean;
  readonly hasBob?: boolean;
  /** Moves before this time, in µs, only set the scene and aren't counted. */
  readonly since?: number;
  readonly only?: Kitchen["only"];
  /** The server whose arcs stand out, even after it has left. */
  readonly focus?: NodeId;
  readonly topic?: Kitchen["topic"];
  readonly featured?: readonly string[];
}

const kitchenOf = (
  id: string,
  title: string,
  {
    name = "consistent-hashing/kitchen",
    spares = [],
    copies = 1,
    countsMoves = false,
    keepsMarks = false,
    showsBusiest = false,
    hasBob = false,
    since = 0,
    only = null,
    focus,
    topic,
    featured,
  }: Options = {},
) =>
  defineChecks().defineMetric<Requests>({
    id,
    current: true,
    start: () => ({ asked: null, askedAt: 0, wasSlow: false, cooks: [], trips: {} }),
    on: {
      call(requests, { node, time, data: { operation } }) {
        const others = requests.cooks.filter((cook) => cook !== node);
        return ["read", "write"].includes(operation.f)
          ? { ...requests, asked: operation.key ?? null, askedAt: time, cooks: [...others, node!] }
          : { ...requests, asked: null, cooks: others };
      },
      return: (requests, { time, data: { operation } }) =>
        operation.f === "read"
          ? { ...requests, wasSlow: time - requests.askedAt > MAX_WAIT }
          : requests,
    },
    step(requests, _, world) {
      if (!(countsMoves || keepsMarks) || world.time < since || !isMenu(keysIn(world)))
        return requests;
      const trips = { ...requests.trips };
      for (const node of nodesIn(world))
        for (const key of Object.keys(storeOf(node)))
          trips[key] = [...new Set([...(trips[key] ?? []), node.spec.id])];
      return { ...requests, trips };
    },
    read: () => [],
    figure({ asked, wasSlow, cooks, trips }, world): Illustration<Kitchen> | null {
      const view = changeIn(world)?.now;
      if (!view || (only && !isMenu(keysIn(world)))) return null;
      const ring = ringOf(world, copies > 1 ? PIZZA : (awaited(world) ?? asked), copies);
      const { points, keys, lookup } = ring;
      const hash = fingerprint(PIZZA) >>> 0;
      const { kept, headline } = stockIn(world, ring);
      const movedTwice = Object.keys(trips).filter((key) => countsMoves && trips[key]!.length > 2);
      const moves = Object.values(trips).reduce((sum, { length }) => sum + length - 1, 0);
      const latest = keys.filter(({ moved }) => moved).length;
      const isSettled = keys.every(({ open }) => !open);
      const hasTally = countsMoves && latest > 0 && moves > latest && isSettled;
      const repeats = movedTwice.reduce((sum, key) => sum + trips[key]!.length - 2, 0);
      const tally = { title: `${moves} moves`, text: repeats > 0 ? `${repeats} wasted` : "in all" };
      const servers = serversIn(world, ring, spares);
      const most = Math.max(...servers.map(({ count }) => count));
      const busiest = { title: `${most} keys`, text: "fullest shelf" };
      const focused = servers.find((one) => one.id === focus && one.isMember);
      const share = focused && {
        title: `${focused.count} of ${keys.length}`,
        text: `belong to ${focused.id}`,
      };
      const by = view.members.length;
      // A departure that only sets the scene isn't shown as a change.
      const isSetup = since > 0 && by < (changeIn(world).before?.members.length ?? 0);
      return {
        type: "illustration",
        name,
        title,
        facts: {
          points,
          occupied: (ringIn(view) ?? []).map(({ at }) => ringPosition(at)),
          keys: keys.map((key) => {
            const stored = key.emblem && storeOf(world.node(key.node))[key.id];
            const moved = key.moved || (keepsMarks && (trips[key.id]?.length ?? 0) > 1);
            return { ...key, moved, ...(stored && { emblem: emblemOf(key.id, stored.value) }) };
          }),
          headline: hasTally ? tally : showsBusiest && isSettled ? busiest : (share ?? headline),
          hasTally,
          formerOwners: tableOf(changeIn(world).before ?? view, keysIn(world)),
          wasted: wastedIn(world, ring),
          lost:
            kept.length < keys.length
              ? keys.filter((key) => !kept.includes(key)).map((key) => key.id)
              : [],
          movedTwice,
          ...(lookup && { lookup }),
          cooks,
          wasSlow,
          hasBob,
          only,
          spotlight: focus ? seatsOf(focus, view.virtual) : null,
          ...(topic && { topic }),
          ...(featured && { featured }),
          servers,
          division:
            view.placement === "mod" ? { hash: numeral(hash), by, remainder: hash % by } : null,
          replicas:
            copies > 1
              ? [
                  ...clockwiseFrom(virtualNodes(view.members, view.virtual, fingerprint), hash),
                ].slice(1, copies)
              : [],
          ...(isSetup && {
            keys: keys.map((key) => ({ ...key, moved: false })),
            servers: servers.map((one) => ({ ...one, hasLeft: false })),
            headline: { title: `${keys.length} keys`, text: `${by} servers` },
          }),
        },
      };
    },
  });

export interface Counter extends Pick<Kitchen, "servers" | "keys" | "headline" | "wasted"> {
  readonly placement: string;
  /** The ring's positions, or none under a placement that has no ring. */
  readonly points: Kitchen["points"];
}

/** The most servers, including spares, and the most keys that fit on the lab's counter. */
const [MAX_SERVERS, MAX_KEYS] = [8, 128];

/** Shows which server has each key, under any placement. */
export const counter = figureMetric("counter", (world): Illustration<Counter> | null => {
  const view = changeIn(world)?.now;
  if (!view || nodesIn(world).length > MAX_SERVERS || keysIn(world) > MAX_KEYS) return null;
  const ring = ringOf(world, null, 1);
  const { kept, headline } = stockIn(world, ring);
  const stores = nodesIn(world).map(storeOf);
  /** Returns a key's value at its owner, or at the server that is still handing it off. */
  const valueOf = (key: string, owner: NodeId): string => {
    const stored = storeOf(world.node(owner))[key] ?? stores.find((store) => key in store)?.[key];
    return stored?.value ?? firstValue(key);
  };
  return {
    type: "illustration",
    name: "consistent-hashing/counter",
    title: "Who has which recipe?",
    facts: {
      placement: PLACEMENT_NAMES[view.placement],
      points: ring.points,
      wasted: wastedIn(world, ring),
      headline,
      servers: serversIn(
        world,
        ring,
        nodesIn(world).map(({ spec }) => spec.id),
      ),
      keys: kept.map((key) => ({ ...key, emblem: emblemOf(key.id, valueOf(key.id, key.node)) })),
    },
  };
});

export const kitchen = kitchenOf("kitchen", "Which server should c1 ask?");
export const changes = [
  kitchenOf("one-more", "How many keys move when s4 joins?"),
  kitchenOf("new-seat", "Which keys does s4 take?"),
  kitchenOf("both-rules", "Which rule moves fewer keys?"),
  kitchenOf("long-arc", "Who gets stuck with the most keys?"),
];
export const dinners = [
  kitchenOf("crash", "What can you still get without s4?", {
    hasBob: true,
    featured: ["k7", PIZZA],
  }),
  kitchenOf("dinner", "Who has the carrot and the pizza?", {
    hasBob: true,
    featured: ["k3", PIZZA],
  }),
];
export const firstSteps = [
  kitchenOf("first-hash", "Which server should c1 ask?", { topic: "hash" }),
  kitchenOf("seats", "Where does each server sit?", { name: "consistent-hashing/bend", only: [] }),
  kitchenOf("one-key", "Who comes next after the pizza?", { only: [PIZZA] }),
  kitchenOf("both-cooks", "Who has the mango?", { hasBob: true }),
];
export const withSpares = [
  kitchenOf("three-spares", "Who should join first?", {
    keepsMarks: true,
    spares: ["s4", "s5", "s6"],
    countsMoves: true,
    since: 3_900_000,
  }),
  kitchenOf("retirees", "Which two chefs should stay?", {
    keepsMarks: true,
    showsBusiest: true,
    spares: ["s1", "s2", "s3", "s4", "s5", "s6"],
  }),
  kitchenOf("spare-e", "When is it safe to delete a key?", {
    spares: ["s4", "s5"],
    countsMoves: true,
  }),
  kitchenOf("spare-f", "Where do the keys go next?", { spares: ["s4", "s6"] }),
];
const FINAL: Options = { name: "consistent-hashing/pantry", spares: ["s5"] };
export const finalRounds = [
  kitchenOf("new-chef", "How soon can s5 take over?", FINAL),
  kitchenOf("outage", "Will every recipe reach s5?", FINAL),
  kitchenOf("small-shelves", "Will every shelf hold?", {
    ...FINAL,
    showsBusiest: true,
    topic: "limit",
  }),
];
/** Shows where a store with three replicas would keep the pizza. The protocol itself keeps one copy. */
export const replicas = kitchenOf("replicas", "What if there were three copies?", {
  copies: 3,
  featured: [PIZZA],
});

export const closeUps = [
  kitchenOf("busiest", "Does everyone get a fair share?", { showsBusiest: true }),
  kitchenOf("three-hats", "What if everyone had three seats?", { topic: "names" }),
  kitchenOf("one-server", "Who will get s3’s keys?", { focus: "s3" }),
  kitchenOf("handoff", "Where’s the pizza?", { name: "consistent-hashing/handoff" }),
  fixedPicture("deal", { name: "consistent-hashing/deal", title: "Who gets the hashes 0 to 11?" }),
  fixedPicture("seating", {
    name: "consistent-hashing/seating",
    title: "What if you could pick the seats?",
  }),
  fixedPicture("growth", {
    name: "consistent-hashing/growth",
    title: "What if the cluster is larger?",
  }),
  fixedPicture("copies", {
    name: "consistent-hashing/copies",
    title: "Where should the three copies go?",
  }),
];
