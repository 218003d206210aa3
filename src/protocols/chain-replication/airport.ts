/** The facts for the pictures of the airport, and of what a chain's write costs. */
import {
  defineChecks,
  figureMetric,
  formatValue,
  maxLatency,
  nodeSelectors,
  readMonotonic,
  ruleOn,
  SECOND,
  type Illustration,
  type Micros,
  type NodeId,
  type NodeState,
  type World,
} from "#sdk";
import { GATE, offeredLoad } from "./client.ts";
import { chainIn, servers } from "./invariants.ts";
import type { Master } from "./master.ts";
import { ASK_TAIL, LEASE, LEASED, MASTER, SILENCE, type ChainMessage } from "./messages.ts";
import { EMPTY, type Replica } from "./replica.ts";
import { readsAnywhere } from "./server.ts";
import type { logEvents } from "./text.ts";

const masters = nodeSelectors<Master>(MASTER);

/** The most servers, and writes per Sent list, that the picture has room for. */
const MAX_BOARDS = 5;
const MAX_SENT = 2;
/** The lab's longer values fit on only this many boards. */
const MAX_LAB_BOARDS = 3;
/** The gates in the lesson's story. */
const GATES = ["12", "43", "7"];
/** The most gate changes that are remembered during one of Bob's requests. */
const MAX_CHANGES = 16;
/** A link counts as slow if a message takes at least this long, in µs. */
const SLOW_LINK = 400_000;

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
  /** Whether the master has removed a server that hasn't found out. Only the lab and `repair` show this. */
  readonly isReplaced: boolean;
  readonly isDown: boolean;
  readonly committed: Version | null;
  /** The lab also lists the writes to other keys, with the key in place of a gate. */
  readonly sent: readonly Version[];
  /** Whether a write of the gate has no ack yet. */
  readonly isDirty: boolean;
  readonly lease: Countdown | null;
  /** How much longer the master will wait for this server's heartbeat. */
  readonly timeout: Countdown | null;
}

/** An answer that Bob got. It's right if that gate was the committed one at some point between his question and the reply. */
interface Direction {
  readonly from: NodeId;
  readonly gate: string;
  readonly isRight: boolean;
}

export interface Airport {
  readonly now: Micros;
  readonly boards: readonly Board[];
  readonly chain: readonly NodeId[];
  readonly isCraq: boolean;
  /** Whether every server answers reads, instead of only the tail. */
  readonly readsAnywhere: boolean;
  /** The newest gate that any server has committed. */
  readonly plane: string | null;
  /** Bob's last two answers, or only his last one in the lab. */
  readonly directions: readonly Direction[];
  /** The gates in the hall, from left to right. */
  readonly gates: readonly string[];
  readonly isLab: boolean;
  readonly hasMaster: boolean;
  /** The servers whose link to their successor is slow. */
  readonly slow: readonly NodeId[];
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

function boardOf(id: NodeId, world: World, isLab: boolean): Board {
  const [node, master] = [world.node(id), world.node(MASTER)];
  const [server, replica, chain] = [servers.getContext(node), replicaOf(node), chainIn(world)];
  const heard = chain.includes(id) ? masters.getContext(master)?.heard[id] : undefined;
  const isLeased = server !== null && world.settings.rules[LEASED] !== false;
  const state = node.status === "paused" ? "paused" : node.stateName;
  return {
    id,
    role:
      state === "joining" || (isLab && state === "paused")
        ? state
        : roleIn(server?.chain ?? chain, id),
    isReplaced: isLab && !chain.includes(id) && node.stateName.startsWith("member"),
    isDown: server === null,
    committed: committedIn(replica),
    sent: replica.sent
      .filter(({ key }) => isLab || key === GATE)
      .slice(-MAX_SENT)
      .map(({ seq, key, value }) => ({ seq, gate: key === GATE ? formatValue(value) : key })),
    isDirty: replica.sent.some(({ key }) => key === GATE),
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

function slowIn(world: World): readonly NodeId[] {
  const indexes = chainIn(world).map((id) => world.node(id).index);
  return chainIn(world).filter((_, i) => {
    const next = indexes[i + 1];
    const link = next === undefined ? null : world.network.link(indexes[i]!, next);
    return link && maxLatency(link.conditions.latency) >= SLOW_LINK;
  });
}

const airportIn = (world: World, directions: readonly Direction[], isLab = false): Airport => ({
  now: world.time,
  boards: orderIn(world)
    .slice(0, MAX_BOARDS)
    .map((id) => boardOf(id, world, isLab)),
  chain: chainIn(world).slice(0, MAX_BOARDS),
  // Without the version query, it's just a chain that reads anywhere.
  isCraq:
    world.settings.parameters["reads"] === "apportioned" &&
    (isLab || ruleOn(world.settings, ASK_TAIL)),
  readsAnywhere: readsAnywhere(world.settings),
  plane: planeIn(world),
  directions,
  gates: GATES,
  isLab,
  hasMaster: true,
  slow: slowIn(world),
});

interface Directions {
  readonly sent: Direction | null;
  readonly heard: readonly Direction[];
  /** The gates that have been the committed one since Bob's latest request began. */
  readonly valid: readonly (string | null)[];
  readonly gates: readonly string[];
}

/** Renames gates so that the hall has the plane's, Bob's, and the next one. A gate that's in use keeps its place. */
function gatesFor({ gates, heard }: Directions, plane: string | null, world: World) {
  const next = replicaOf(world.node(chainIn(world)[0]!)).sent.findLast(({ key }) => key === GATE);
  const wanted = [plane, heard.at(-1)?.gate, next && formatValue(next.value)];
  return wanted.reduce<readonly string[]>((all, gate) => {
    if (!gate || all.includes(gate)) return all;
    const slots = all.map((_, i) => (all.indexOf(plane ?? "") + 1 + i) % all.length);
    return all.with(
      slots.find((i) => !wanted.includes(all[i]))!,
      gate,
    );
  }, gates);
}

const airportOf = (id: string, { isLab = false, hasVersions = false } = {}) =>
  defineChecks<typeof logEvents, ChainMessage>().defineMetric<Directions>({
    id,
    start: () => ({ sent: null, heard: [], valid: [], gates: GATES }),
    on: {
      call: (state, { node }, world) =>
        node === "c2" ? { ...state, sent: null, valid: [planeIn(world)] } : state,
      send: {
        ClientReply(state, { ok, reads, value }, { node, peer }, world) {
          if (!ok || reads !== GATE || peer !== "c2" || value === null) return state;
          const gate = formatValue(value);
          const isRight = gate === planeIn(world) || state.valid.includes(gate);
          return { ...state, sent: { from: node, gate, isRight } };
        },
      },
      return: (state, { node, data: { outcome, value } }) =>
        node === "c2" && outcome === "ok" && state.sent?.gate === formatValue(value)
          ? { ...state, sent: null, heard: [...state.heard.slice(-1), state.sent] }
          : state,
    },
    step(state, _, world) {
      if (!isLab) return state;
      const plane = planeIn(world);
      const gates = gatesFor(state, plane, world);
      if (gates === state.gates && state.valid.at(-1) === plane) return state;
      return { ...state, gates, valid: [...state.valid, plane].slice(-MAX_CHANGES) };
    },
    read: () => [],
    figure({ heard, gates }, world): Illustration<Airport> | null {
      const hasWeb = offeredLoad(world.settings.parameters["load"]) > 0;
      if (isLab && (hasWeb || servers.all(world).length > MAX_LAB_BOARDS)) return null;
      return {
        type: "illustration",
        name: "chain-replication/airport",
        title: isLab ? "Each board’s big number is the gate" : "Which gate is the flight at?",
        facts: {
          ...airportIn(world, isLab ? heard.slice(-1) : heard, isLab),
          gates,
          ...(hasVersions && { isCraq: true }),
        },
      };
    },
  });

export const airport = airportOf("airport");
/** Keeps CRAQ's labels in a run where a server answers without checking. */
export const craqAirport = airportOf("craq-airport", { hasVersions: true });
export const labAirport = airportOf("lab-airport", { isLab: true });

/** Leaves out the master, for the scenes in which no server fails. */
export const boardsOnly: typeof airport = {
  ...airport,
  id: "boards",
  figure(heard, world): Illustration<Airport> {
    const picture = airport.figure!(heard, world) as Illustration<Airport>;
    return { ...picture, facts: { ...picture.facts, hasMaster: false } };
  },
};

/** Labels a removed server by the master's decision, and leaves out leases, which the lesson teaches later. */
export const repair: typeof airport = {
  ...airport,
  id: "repair",
  figure(heard, world): Illustration<Airport> {
    const picture = airport.figure!(heard, world) as Illustration<Airport>;
    const boards = picture.facts.boards.map((board) => ({
      ...board,
      isReplaced: !picture.facts.chain.includes(board.id),
      lease: null,
    }));
    return { ...picture, facts: { ...picture.facts, boards } };
  },
};

export const countdowns: typeof airport = {
  ...airport,
  id: "countdowns",
  figure: (heard, world): Illustration<Airport> => ({
    ...(airport.figure!(heard, world) as Illustration<Airport>),
    name: "chain-replication/countdowns",
    title: "Which runs out first?",
  }),
};

/** The most boards that fit in two rows. */
const MAX_FOLDED = 10;

export const longChain = figureMetric("long-chain", (world): Illustration<readonly Board[]> => ({
  type: "illustration",
  name: "chain-replication/long-chain",
  title: "How many hops does each request take?",
  facts: chainIn(world)
    .slice(0, MAX_FOLDED)
    .map((id) => boardOf(id, world, false)),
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
export interface Desks extends Pick<Airport, "readsAnywhere"> {
  readonly load: number;
  readonly capacity: number;
  readonly desks: readonly { readonly id: NodeId; readonly rate: number }[];
}

/** An example, whose length the learner sets in the picture. */
export const sizing = figureMetric("sizing", (): Illustration<object> => ({
  type: "illustration",
  name: "chain-replication/sizing",
  title: "How long should the chain be?",
  facts: {},
}));
