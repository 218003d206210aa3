/** Collects the facts for the picture of the players' table: every membership list, and the messages that a step is about. */
import {
  defineChecks,
  figureMetric,
  readMonotonic,
  SECOND,
  type Illustration,
  type Micros,
  type NodeId,
  type VisualMetric,
  type World,
} from "#sdk";
import { hostIn, MAX_PLAYERS } from "./close-ups.ts";
import type { Status, SwimMessage } from "./messages.ts";
import { overrides } from "./overrides.ts";
import { suspicionTimeout } from "./parameters.ts";
import { getContext } from "./selectors.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, SwimMessage>();

export interface Listing {
  readonly member: NodeId;
  readonly status: Status;
  readonly incarnation: number;
  /** Whether the member has rejoined, so that this entry replaces a failed one. */
  readonly isNew: boolean;
  /** When the suspicion expires, in simulated µs, or null if there is none. */
  readonly due: Micros | null;
}

export interface Player {
  readonly id: NodeId;
  readonly status: "up" | "paused" | "crashed";
  /** The membership list, including the player. It's empty after a crash. */
  readonly list: readonly Listing[];
  readonly incarnation: number;
  readonly rejoins: number;
  /** The target of a probe that is past its ack timeout and still has no ack. */
  readonly awaits: NodeId | null;
}

export interface Hop {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: "ping" | "ping-req" | "ack" | "host" | Status;
  readonly fate: "flying" | "arrived" | "lost";
  /** The update that the message brought, if that's what the step is about. */
  readonly news?: string;
  /** When that update arrived. */
  readonly at?: Micros;
}

/** A message in flight that will become a hop when it arrives. */
interface Carrier {
  readonly id: number;
  readonly kind: Hop["kind"];
}

export interface Table {
  readonly players: readonly Player[];
  readonly hops: readonly Hop[];
  readonly carriers: readonly Carrier[];
  /** The members whose messages to each other are drawn while in flight, besides `hops`. */
  readonly watched: readonly NodeId[];
  readonly timeout: Micros;
  /** Whether this is the lab's picture, which shows all recent messages. */
  readonly isLab: boolean;
}

function playersIn({ nodes, time }: World): Player[] {
  return nodes.map((node) => {
    const member = getContext(node);
    const now = readMonotonic(node.clock, time);
    const probe = member?.probe;
    const listingOf = (id: NodeId): Listing => {
      const {
        status = "alive",
        incarnation = 0,
        until = null,
        life = 1,
      } = member?.members[id] ?? {};
      const due = until === null ? null : time + until - now;
      return { member: id, status, incarnation, isNew: life > 1, due };
    };
    return {
      id: node.spec.id,
      status: node.status,
      list: member ? nodes.map(({ spec }) => listingOf(spec.id)) : [],
      incarnation: member?.incarnation ?? 0,
      rejoins: Math.max(0, (member?.life ?? 1) - 1),
      awaits: probe && /requesting|unanswered/.test(node.stateName) ? probe.target : null,
    };
  });
}

function tableOf(
  world: World,
  hops: readonly Hop[],
  {
    watched = [],
    carriers = [],
    isLab = false,
    title = "Who’s still in the game?",
  }: Partial<Pick<Table, "watched" | "carriers" | "isLab"> & { title: string }> = {},
): Illustration<Table> | null {
  if (world.nodes.length > MAX_PLAYERS) return null;
  const timeout = suspicionTimeout(world.settings, world.nodes.length);
  return {
    type: "illustration",
    name: isLab ? "swim/group" : "swim/table",
    title,
    facts: { players: playersIn(world), hops, carriers, watched, timeout, isLab },
  };
}

const NUMBER_TITLE = "A player’s # goes up when they deny a rumor";

const KINDS = { Ping: "ping", PingReq: "ping-req", Ack: "ack" } as const;

/** Returns the member whose probe a message belongs to. */
function proberOf(message: SwimMessage, from: NodeId, to: NodeId): NodeId {
  if (message.type === "PingReq") return from;
  return message.for ?? (message.type === "Ping" ? from : to);
}

/** Returns whether a message is a ping that isn't sent on another member's behalf. */
function isOwnPing(sent: unknown): boolean {
  const message = sent as SwimMessage;
  return message.type === "Ping" && message.for === null;
}

interface Probe {
  readonly seq: number;
  readonly hops: readonly Hop[];
}

/** Follows every message of one member's latest probe, or of its latest probe of `target`. */
function probeMetric(id: string, prober: NodeId, watched: readonly NodeId[] = [], target?: NodeId) {
  const record = (probe: Probe, from: NodeId, to: NodeId, sent: unknown, fate: Hop["fate"]) => {
    const message = sent as SwimMessage;
    if (proberOf(message, from, to) !== prober) return probe;
    const starts = fate === "flying" && message.type === "Ping" && from === prober;
    if (starts && target !== undefined && to !== target) return probe;
    if (!starts && message.seq !== probe.seq) return probe;
    const others = starts ? [] : probe.hops.filter((hop) => hop.from !== from || hop.to !== to);
    return { seq: message.seq, hops: [...others, { from, to, kind: KINDS[message.type], fate }] };
  };
  return defineMetric<Probe>({
    id,
    current: true,
    start: () => ({ seq: -1, hops: [] }),
    on: {
      send: (probe, { node, peer, data }) => record(probe, node, peer, data.message, "flying"),
      deliver: (probe, { node, peer, data }) => record(probe, peer, node, data.message, "arrived"),
      drop: (probe, { node, peer, data }) => record(probe, node, peer, data.message, "lost"),
    },
    read: () => [],
    figure({ hops }, world) {
      // A direct probe that got its ack is over. Only the role-play, which watches everyone, still needs it.
      const isOver = hops[1]?.kind === "ack" && hops[1].fate === "arrived" && watched.length === 0;
      return tableOf(world, isOver ? [] : hops, { watched });
    },
  });
}

/** Adds the message that changed a member's mind. A new piece of news clears the older ones. */
function tell(
  hops: readonly Hop[],
  from: NodeId,
  { node, time }: { readonly node: NodeId; readonly time: Micros },
  kind: Status,
  news: string,
) {
  const hop: Hop = { from, to: node, kind, fate: "arrived", news, at: time };
  return [...hops.filter((one) => one.news === news), hop].slice(-MAX_PLAYERS);
}

/** Returns the messages whose news will change their receivers' minds. Until there's a rumor, pings to a frozen member count too. */
function carriersIn({ nodes, packets }: World, hasRumor: boolean): Carrier[] {
  return [...packets.values()].flatMap(({ id, to, message }): Carrier[] => {
    const sent = message as SwimMessage;
    const receiver = getContext(nodes[to]!);
    if (!receiver) return [];
    if (nodes[to]!.status === "paused")
      return !hasRumor && isOwnPing(sent) ? [{ id, kind: "ping" }] : [];
    const own = {
      status: "alive",
      life: receiver.life,
      incarnation: receiver.incarnation,
    } as const;
    const news = sent.updates.find((one) => overrides(one, receiver.members[one.member] ?? own));
    return news ? [{ id, kind: news.status }] : [];
  });
}

/** Collects every member's own ping during one of Amy's protocol periods. */
const pings = defineMetric<readonly Hop[]>({
  id: "pings",
  current: true,
  start: () => [],
  on: {
    send: (hops, { node, data }) => (node === "n1" && isOwnPing(data.message) ? [] : hops),
    deliver: (hops, { node, peer, data }) =>
      isOwnPing(data.message)
        ? [
            ...hops.filter(({ from }) => from !== peer).slice(1 - MAX_PLAYERS),
            { from: peer, to: node, kind: "ping", fate: "arrived" },
          ]
        : hops,
  },
  read: () => [],
  figure(hops, world) {
    const carriers = [...world.packets.values()]
      .filter(({ message }) => isOwnPing(message))
      .map(({ id }): Carrier => ({ id, kind: "ping" }));
    return tableOf(world, hops, { carriers });
  },
});

/** How long the lab keeps showing who told whom. */
const NEWS_LINGERS = 2 * SECOND;

/** Follows who told whom the latest piece of news, or only who told `listener`. */
const rumorMetric = (id: string, isLab = false, listener?: NodeId) =>
  defineMetric<readonly Hop[]>({
    id,
    current: true,
    start: () => [],
    on: {
      log: {
        "hears-suspicion": (hops, { member, from, incarnation }, event) =>
          tell(hops, from, event, "suspect", `${member} suspected #${incarnation}`),
        "hears-failure": (hops, { member, from }, event) =>
          tell(hops, from, event, "confirm", `${member} out`),
        // A member whose own countdown expires is its own source.
        confirms: (hops, { member, hasty }, event) =>
          hasty ? hops : tell(hops, event.node, event, "confirm", `${member} out`),
        "joins-again": (hops, { from }, event) =>
          tell(hops, from, event, "confirm", `${event.node} out`),
        "hears-refutation": (hops, { member, from, incarnation }, event) =>
          tell(hops, from, event, "alive", `${member} alive #${incarnation}`),
        refutes: (_, { from, incarnation }, event) =>
          tell([], from, event, "suspect", `${event.node} suspected #${incarnation - 1}`),
        "takes-back": (hops, { member, from }, event) =>
          tell(hops, from, event, "alive", `new ${member} joins`),
      },
    },
    read: () => [],
    figure(hops, world) {
      if (listener) {
        const heard = hops.filter(({ to }) => to === listener);
        return tableOf(world, heard, { watched: ["n2", "n5", listener], title: NUMBER_TITLE });
      }
      const isRefuted = playersIn(world).some(({ incarnation }) => incarnation > 0);
      const shown = isLab ? hops.filter(({ at = 0 }) => world.time - at < NEWS_LINGERS) : hops;
      return tableOf(
        world,
        shown,
        isLab
          ? { isLab }
          : {
              carriers: carriersIn(world, hops.length > 0),
              title: isRefuted ? NUMBER_TITLE : "Who told whom the news?",
            },
      );
    },
  });

/** Creates a picture that needs no history. */
const snapshot = (id: string, hopsIn: (world: World) => Hop[], options: { title?: string } = {}) =>
  figureMetric(id, (world) =>
    world.nodes.length > MAX_PLAYERS ? null : tableOf(world, hopsIn(world), options),
  );

/** Gives a metric's facts to another drawing. */
const drawnAs = <State>(
  name: Illustration["name"],
  metric: VisualMetric<State>,
  title: string,
): VisualMetric<State> => ({
  ...metric,
  figure(state, world) {
    const table = metric.figure?.(state, world) as Illustration<Table> | null;
    return table && { ...table, name, title };
  },
});

const membersIn = ({ nodes }: World) => nodes.flatMap((node) => getContext(node) ?? []);

const HOST_TITLE = "Which host does each player follow?";

const followersIn = (world: World): Hop[] =>
  membersIn(world).map((one) => ({
    from: one.id,
    to: hostIn(world)(one),
    kind: "host",
    fate: "arrived",
  }));

export const tables = [
  probeMetric("amy-probes", "n1"),
  drawnAs(
    "swim/desk",
    probeMetric("cleo-probes", "n3", ["n1", "n2", "n3", "n4"]),
    "At Cleo’s desk",
  ),
  rumorMetric("rumor"),
  rumorMetric("group", true),
  snapshot("lists", () => []),
  rumorMetric("finn-hears", false, "n6"),
  drawnAs("swim/lanes", probeMetric("detours", "n1", [], "n2"), "Amy’s routes to Bo"),
  drawnAs(
    "swim/lanes",
    snapshot("links", () => []),
    "Bo’s links, in both directions",
  ),
  drawnAs(
    "swim/jury",
    snapshot("jury", () => []),
    "What does each list say?",
  ),
  drawnAs(
    "swim/thousand",
    snapshot("thousand", () => []),
    "If each teller reaches one new player per period",
  ),
  drawnAs(
    "swim/seesaw",
    snapshot("seesaw", () => []),
    "Write Eva’s update about Bo",
  ),
  drawnAs("swim/ring", pings, "Who pings whom in one period?"),
  drawnAs("swim/ring", probeMetric("amy-asks", "n1"), "Can anyone reach Finn?"),
  drawnAs("swim/ring", rumorMetric("gossip"), "Who told whom the news?"),
  drawnAs("swim/ring", snapshot("followers", followersIn), HOST_TITLE),
  snapshot("hosts", followersIn, { title: HOST_TITLE }),
];
