/** Builds a swarm from the starting parameters: its nodes, overlay, upload speeds, and layout. */
import {
  circleLayout,
  cos,
  LARGE_CLUSTER,
  MILLISECOND,
  SECOND,
  numberOf,
  sin,
  type Choices,
  type LessonScenario,
  type Micros,
  type NodeId,
  type NodeSpec,
  type Position,
} from "#sdk";
import { swarmNode } from "./machine.ts";
import { PEER, SERVER, type NodeConfig } from "./state.ts";

/** A file with at most this many chunks is small enough to show each chunk and message. */
export const FEW_CHUNKS = 8;

/** Returns the time for a peer to upload one copy, in µs. For a large file, a simulated second represents a minute. */
export const copyTimeOf = (chunks: number): Micros => (chunks <= FEW_CHUNKS ? chunks : 60) * SECOND;

/**
 * The distances to a peer's neighbors in each direction around a circle. Mixing near and far ones keeps paths short.
 */
const DISTANCES: Readonly<Record<number, readonly number[]>> = {
  30: [1, 2, 3, 5, 8, 14],
  100: [1, 2, 5, 10, 22, 49],
  300: [1, 3, 7, 20, 55, 149],
};

const NEIGHBORS_PER_SIDE = 6;

/** For any other number of peers, the distances grow about cubically, up to half of the circle. */
function distancesFor(count: number): readonly number[] {
  const spare = Math.floor((count - 1) / 2) - NEIGHBORS_PER_SIDE;
  return Array.from({ length: NEIGHBORS_PER_SIDE }, (_, i) => {
    const part = i / (NEIGHBORS_PER_SIDE - 1);
    return i + 1 + Math.round(spare * part * part * part);
  });
}

function neighborsOf(index: number, peers: readonly NodeId[]): NodeId[] {
  if (peers.length <= 2 * NEIGHBORS_PER_SIDE) return peers.filter((_, i) => i !== index);
  const distances = DISTANCES[peers.length] ?? distancesFor(peers.length);
  return distances.flatMap((by) => [peers[(index + by) % peers.length]!, peers.at(index - by)!]);
}

/** The size of the swarm in which the lesson floods a query from the last peer. */
const FLOODED = 100;

/** Puts the last peer in the middle, each hop from it on a wider ring, and the server in a corner. */
function byHops(peers: readonly NodeId[]): Record<NodeId, Position> {
  const start = peers.at(-1)!;
  // A map also iterates over the entries that the loop adds, so this is a breadth-first search.
  const tree = new Map<NodeId, NodeId[]>([[start, []]]);
  for (const [id, children] of tree)
    for (const next of neighborsOf(peers.indexOf(id), peers)) {
      if (tree.has(next)) continue;
      children.push(next);
      tree.set(next, []);
    }
  const layout: Record<NodeId, Position> = { [SERVER]: { x: 0.05, y: 0.06 } };
  const widthOf = (id: NodeId): number =>
    Math.max(
      1,
      tree.get(id)!.reduce((sum, child) => sum + widthOf(child), 0),
    );
  const place = (id: NodeId, hop: number, from: number) => {
    const angle = (2 * Math.PI * (from + widthOf(id) / 2)) / widthOf(start);
    const radius = Math.min(0.145 * hop, 0.46);
    layout[id] = { x: 0.5 + radius * sin(angle), y: 0.5 - radius * cos(angle) };
    let next = from;
    for (const child of tree.get(id)!) {
      place(child, hop + 1, next);
      next += widthOf(child);
    }
  };
  place(start, 0, 0);
  return layout;
}

/** Puts a small swarm in one circle with the server, and a large one in rings of up to 60 around it. */
function layoutOf(peers: readonly NodeId[]): Readonly<Record<NodeId, Position>> {
  if (peers.length <= 10) return circleLayout([SERVER, ...peers], { rx: 0.36, ry: 0.34 });
  if (peers.length === FLOODED) return byHops(peers);
  const rings = Math.ceil(peers.length / 60);
  const layout: Record<NodeId, Position> = { [SERVER]: { x: 0.5, y: 0.5 } };
  for (let ring = 0; ring < rings; ring++) {
    const own = peers.filter((_, i) => i % rings === ring);
    const radius = 0.44 - (0.24 * ring) / rings;
    Object.assign(layout, circleLayout(own, { y: 0.5, rx: radius, offset: ring / rings }));
  }
  return layout;
}

/** The fraction of free riders for each named value. */
const NAMED_SHARES: Readonly<Record<string, number>> = { none: 0, some: 0.25 };

/** The names of the peers in a swarm of up to 30. A larger swarm shows IDs. */
const NAMES = [
  "Alice Bob Carol Dave Erin Frank Grace Henry Iris Jack",
  "Kim Leo Mia Ned Oz Pat Quinn Ray Sara Tom",
  "Uma Vic Wendy Xavi Yara Zack Amy Ben Cleo Dan",
].flatMap((line) => line.split(" "));

export function swarmOf(
  choices: Choices,
): Pick<LessonScenario, "nodes" | "layout" | "links" | "pace" | "names"> {
  const chunks = numberOf(choices["chunks"]);
  const peers = Array.from({ length: numberOf(choices["peers"]) }, (_, i) => `p${i + 1}`);
  const uploadTime = Math.ceil(copyTimeOf(chunks) / chunks);
  const node = (id: NodeId, kind: string, config: Omit<NodeConfig, "chunks">): NodeSpec => ({
    id,
    kind,
    behavior: swarmNode,
    config: { chunks, ...config },
  });
  const riders = NAMED_SHARES[choices["riders"]!] ?? numberOf(choices["riders"]);
  // The small addition keeps a product such as 100 × 0.29 from being rounded down.
  const ridersAmong = (count: number): number => Math.floor(count * riders + 1e-9);
  const isFreeRider = (index: number): boolean => ridersAmong(index + 1) > ridersAmong(index);
  const small = chunks <= FEW_CHUNKS;
  const latency = { type: "fixed", value: (small ? 100 : 0.1) * MILLISECOND } as const;
  return {
    nodes: [
      node(SERVER, SERVER, {
        role: "server",
        neighbors: peers,
        uploadTime: Math.ceil(uploadTime / numberOf(choices["uplink"])),
      }),
      ...peers.map((id, index) =>
        node(id, PEER, {
          role: isFreeRider(index) ? "free rider" : "peer",
          neighbors: neighborsOf(index, peers),
          uploadTime,
        }),
      ),
    ],
    links: ({ config }, to) =>
      peers.length > LARGE_CLUSTER ||
      to.id === SERVER ||
      (config as NodeConfig).neighbors.includes(to.id)
        ? { latency, order: "fifo" }
        : null,
    layout: layoutOf(peers),
    names: {
      [SERVER]: "Server",
      ...(peers.length <= NAMES.length &&
        Object.fromEntries(peers.map((id, i) => [id, NAMES[i]!]))),
    },
    pace: small ? 0.7 : 3,
  };
}
