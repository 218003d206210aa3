/** The facts for the pictures of the airport, and of what a chain's write costs. */
import {
  defineChecks,
  figureMetric,
  formatValue,
  nodeSelectors,
  readMonotonic,
  SECOND,
  type Illustration,
  type Micros,
  type NodeId,
  type NodeState,
  type World,
} from "#sdk";
import { GATE } from "./clients.ts";
import { chainIn, servers } from "./invariants.ts";
import type { Master } from "./master.ts";
import { LEASE, LEASED, MASTER, SILENCE, type ChainMessage } from "./messages.ts";
import { EMPTY, type Replica } from "./replica.ts";
import type { logEvents } from "./text.ts";

const masters = nodeSelectors<Master>(MASTER);

/** The most servers, and writes per Sent list, that the picture has room for. */
const MAX_BOARDS = 4;
const MAX_SENT = 2;

/** A timer on one node's clock, which runs at `rate` times the real speed. `left` is in its µs, as of `Airport.now`. */
export interface Countdown {
  readonly left: Micros;
  readonly span: Micros;
  readonly rate: number;
}

interface Version {
  readonly seq: number;
  readonly gate: string;
}

export interface Board {
  readonly id: NodeId;
  /** The position that the server believes it has. */
  readonly role: string;
  readonly isDown: boolean;
  readonly committed: Version | null;
  readonly sent: readonly Version[];
  readonly lease: Countdown | null;
  /** How much longer the master will wait for this server's heartbeat. */
  readonly timeout: Countdown | null;
}

/** An answer that Bob got. It's right if that gate was the committed one when the server sent it. */
interface Direction {
  readonly gate: string;
  readonly isRight: boolean;
}

export interface Airport {
  readonly now: Micros;
  readonly boards: readonly Board[];
  readonly chain: readonly NodeId[];
  readonly isCraq: boolean;
  /** The newest gate that any server has committed. */
  readonly plane: string | null;
  /** Bob's last two answers. */
  readonly directions: readonly Direction[];
}

const replicaOf = (node: NodeState): Replica => servers.contextOrDisk(node).replica ?? EMPTY;

function committedIn({ committed, values }: Replica): Version | null {
  return values[GATE] === undefined ? null : { seq: committed, gate: formatValue(values[GATE]) };
}

function planeIn(world: World): string | null {
  const replicas = servers.all(world).map(replicaOf);
  return committedIn(replicas.reduce((a, b) => (b.committed > a.committed ? b : a)))?.gate ?? null;
}

function countdownOf(
  { clock }: NodeState,
  until: Micros,
  span: Micros,
  { time }: World,
): Countdown {
  const now = readMonotonic(clock, time);
  return { left: until - now, span, rate: (readMonotonic(clock, time + SECOND) - now) / SECOND };
}

function roleIn(chain: readonly NodeId[], id: NodeId): string {
  if (!chain.includes(id)) return "removed";
  if (chain.length === 1) return "both ends";
  return chain[0] === id ? "head" : chain.at(-1) === id ? "tail" : "middle";
}

function boardOf(id: NodeId, world: World): Board {
  const [node, master] = [world.node(id), world.node(MASTER)];
  const [server, replica, chain] = [servers.getContext(node), replicaOf(node), chainIn(world)];
  const heard = chain.includes(id) ? masters.getContext(master)?.heard[id] : undefined;
  const isLeased = server !== null && world.settings.rules[LEASED] !== false;
  return {
    id,
    role: roleIn(server?.chain ?? chain, id),
    isDown: server === null,
    committed: committedIn(replica),
    sent: replica.sent
      .filter(({ key }) => key === GATE)
      .slice(-MAX_SENT)
      .map(({ seq, value }) => ({ seq, gate: formatValue(value) })),
    lease: isLeased ? countdownOf(node, server.lease, LEASE, world) : null,
    timeout: heard === undefined ? null : countdownOf(master, heard + SILENCE, SILENCE, world),
  };
}

/** Returns the servers in the chain's order. A removed server keeps its place until the order changes. */
function orderIn(world: World): readonly NodeId[] {
  const [all, chain] = [servers.names(world), chainIn(world)];
  const isOriginal = all.filter((id) => chain.includes(id)).every((id, i) => chain[i] === id);
  return isOriginal ? all : [...chain, ...all.filter((id) => !chain.includes(id))];
}

const airportIn = (world: World, directions: readonly Direction[]): Airport => ({
  now: world.time,
  boards: orderIn(world)
    .slice(0, MAX_BOARDS)
    .map((id) => boardOf(id, world)),
  chain: chainIn(world).slice(0, MAX_BOARDS),
  isCraq: world.settings.parameters["reads"] === "apportioned",
  plane: planeIn(world),
  directions,
});

interface Directions {
  readonly sent: Direction | null;
  readonly heard: readonly Direction[];
}

export const airport = defineChecks<typeof logEvents, ChainMessage>().defineMetric<Directions>({
  id: "airport",
  start: () => ({ sent: null, heard: [] }),
  on: {
    send: {
      ClientReply(state, { ok, reads, value }, { peer }, world) {
        if (!ok || reads !== GATE || peer !== "c2") return state;
        const gate = formatValue(value);
        return { ...state, sent: { gate, isRight: gate === planeIn(world) } };
      },
    },
    return: (state, { node, data: { outcome } }) =>
      node === "c2" && outcome === "ok" && state.sent
        ? { sent: null, heard: [...state.heard.slice(-1), state.sent] }
        : state,
  },
  read: () => [],
  figure: ({ heard }, world): Illustration<Airport> => ({
    type: "illustration",
    name: "chain-replication/airport",
    title: "Which gate is the flight at?",
    facts: airportIn(world, heard),
  }),
});

export const countdowns = figureMetric("countdowns", (world): Illustration<Airport> => ({
  type: "illustration",
  name: "chain-replication/countdowns",
  title: "Which runs out first?",
  facts: airportIn(world, []),
}));

/** The most servers that the pictures of a long chain have room for. */
export const MAX_SERVERS = 12;

/** Compares the chain with a primary that has as many replicas and waits for all of its backups. */
export const tradeOff = figureMetric("trade-off", (world): Illustration<readonly NodeId[]> => {
  const chain = chainIn(world).slice(0, MAX_SERVERS);
  return {
    type: "illustration",
    name: "chain-replication/trade-off",
    title: `One write, calculated for ${chain.length} replicas`,
    facts: chain,
  };
});

/** The reads per second that travelers ask for, that one server can answer, and that each server does answer. */
export interface Desks {
  readonly load: number;
  readonly capacity: number;
  readonly desks: readonly { readonly id: NodeId; readonly rate: number }[];
}
