/** The client, renderers, names, timers, faults, and operations that the Raft lessons share. */
import {
  clientRenderer,
  clientTimers,
  DEFAULT_FAULTS,
  circleLayout,
  defineClient,
  describeOperation,
  formatValue,
  integerRange,
  placeAt,
  withPlace,
  type NodeRenderer,
  type OperationSpec,
  type NodeId,
  type Parameter,
  type Position,
} from "#sdk";
import { raftClientStrategy } from "./client.ts";
import { serverRenderer, storyMessage, viewMessage } from "./view.ts";

/** A Raft client whose automatic writes have places as their values, such as `Bern`. */
export const placeClient = defineClient({
  ...raftClientStrategy,
  nextOperation: (client, random) =>
    withPlace(raftClientStrategy.nextOperation(client, random), client.op + 1, client.id),
} satisfies typeof raftClientStrategy);

export const raftTimers: readonly string[] = [
  "electionTimeout",
  "heartbeatInterval",
  "quorumCheck",
  "retryInterval",
  ...clientTimers,
];

/** The faults that five servers must tolerate: two crashes, lost and duplicated messages, and slight clock drift. */
export const raftFaults = { ...DEFAULT_FAULTS, stall: true, loss: 0.1, duplication: 0.1, down: 2 };

/** Returns the fault model for a cluster of this size, in which any minority can be down. */
export const faultsOfCluster = (servers: number) => ({ ...raftFaults, down: (servers - 1) >> 1 });

/** Creates the parameter for the size of the cluster. The first of the listed sizes is the default. */
export function serversParameter(help: string, ...listed: readonly number[]): Parameter {
  const values = listed.map(String).map((value) => ({ value, label: value }));
  return {
    id: "servers",
    label: "Servers",
    help,
    atStart: true,
    values,
    range: integerRange(3, 9),
  };
}

export function serverIds(count: number): NodeId[] {
  return Array.from({ length: count }, (_, i) => `n${i + 1}`);
}

/** The display names of the servers and clients. */
export const raftNames: Readonly<Record<NodeId, string>> = {
  c1: "Alice",
  c2: "Bob",
  ...Object.fromEntries(serverIds(9).map((id, i) => [id, "ABCDEFGHI"[i]!])),
};

const ANIMALS = ["Owl", "Fox", "Bear", "Duck", "Frog", "Cat", "Deer", "Goat", "Mole"];

/** The characters and words of the child's story, in which a soccer team picks a captain and places to play. */
export const raftChildNames: Readonly<Record<string, string>> = {
  c1: "Mia",
  c2: "Ben",
  ...Object.fromEntries(serverIds(9).map((id, i) => [id, ANIMALS[i]!])),
  leader: "captain",
  follower: "player",
  candidate: "“Pick me!”",
  down: "asleep",
  "in term": "in election",
  "election timer": "egg timer",
  partition: "wall",
  show: "game",
  book: "pick",
  Book: "Pick",
  Booked: "Picked",
  "Party in": "Party:",
  x: "plan",
  y: "next",
  Rome: "Zoo",
  Oslo: "Park",
  Lima: "Pool",
  Paris: "Lake",
  Kyiv: "Farm",
  Bern: "Gym",
  // In the lab, the clients also book the 27 cities after Kyiv. The team plays at places such as the rink instead.
  ...Object.fromEntries(
    Array.from({ length: 27 }, (_, i) => [placeAt(37 + i), placeAt(9 + (i % 23))]),
  ),
  "no-op": "Hi!",
  "Random timeouts": "Surprise timers",
};

/** Places any number of servers on a ring, and up to two clients in the bottom corners. */
export function ringLayout(
  servers: number,
  clients: readonly NodeId[],
): Readonly<Record<NodeId, Position>> {
  return {
    ...circleLayout(serverIds(servers), { y: 0.45, rx: 0.33, ry: 0.33 }),
    ...Object.fromEntries(clients.map((id, i) => [id, { x: i === 0 ? 0.07 : 0.93, y: 0.88 }])),
  };
}

const client: NodeRenderer = {
  ...clientRenderer(viewMessage),
  // The response to a membership change lists every voter, which doesn't fit in a speech bubble.
  answer: ({ operation }) =>
    operation.key === undefined
      ? { note: operation.f === "members" ? "change members" : describeOperation(operation) }
      : {},
};

/** A client who writes where the next show is, and travels to whatever place a read returns. */
export const travelerRenderer: NodeRenderer = {
  ...clientRenderer(storyMessage, ({ f, value }) => {
    if (f === "read") return "Where to?";
    if (f === "members") return "Swap servers …";
    return f === "write" ? `Book ${formatValue(value)} …` : undefined;
  }),
  request({ f, key, value }) {
    const show = key === "y" ? "party" : "show";
    if (f === "read") return `find ${show}`;
    return f === "write"
      ? `book ${formatValue(value)}${key === "y" ? ` (${show})` : ""}`
      : undefined;
  },
  answer(result) {
    const { operation, outcome, value } = result;
    if (outcome === "ok" && operation.key === "y") {
      const city = operation.f === "read" ? value : operation.value;
      return { text: city === null ? "No party yet" : `Party in ${formatValue(city)}` };
    }
    if (outcome === "ok" && operation.f === "write")
      return { text: `Booked ${formatValue(operation.value)}` };
    if (outcome === "ok" && operation.f === "read")
      return { text: value === null ? "No show yet" : `Off to ${formatValue(value)}!` };
    if (operation.f === "write") return { note: `for ${formatValue(operation.value)}` };
    if (outcome !== "ok" && operation.f === "read") return { note: undefined };
    return client.answer!(result);
  },
};

export const raftRenderers: Readonly<Record<string, NodeRenderer>> = {
  server: serverRenderer,
  client,
};

/** The operations that a user can send as the administrator. Several servers are written `n1+n4`. */
export const membershipOperations: readonly OperationSpec[] = [
  { f: "add", label: "add a server", arguments: ["value"] },
  { f: "remove", label: "remove a server", arguments: ["value"] },
  { f: "members", label: "set the members", arguments: ["value"] },
];
