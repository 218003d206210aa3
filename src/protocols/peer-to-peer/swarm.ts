/** A server and its peers under the choices at the start: who knows whom, how fast each uploads, where each stands. */
import {
  circleLayout,
  LARGE_CLUSTER,
  MILLISECOND,
  SECOND,
  numberOf,
  type Choices,
  type LessonScenario,
  type Micros,
  type NodeId,
  type NodeSpec,
  type Position,
} from "#sdk";
import { swarmNode } from "./machine.ts";
import { PEER, SERVER, type NodeConfig } from "./state.ts";

/** A file of no more chunks is small: each chunk and each message can be watched. */
export const FEW_CHUNKS = 8;

/** How long a peer needs to upload the whole file once. For a large file a simulated second stands for a minute. */
export const copyTimeOf = (chunks: number): Micros => (chunks <= FEW_CHUNKS ? chunks : 60) * SECOND;

/** How far away on a circle of all peers the neighbours are, on each side. Near and far ones keep every way short. */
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

/** Few stand in a circle with the server; many around it, in rings of 30 to 60. */
function layoutOf(peers: readonly NodeId[]): Readonly<Record<NodeId, Position>> {
  if (peers.length <= 10) return circleLayout([SERVER, ...peers], { rx: 0.36, ry: 0.34 });
  const rings = Math.ceil(peers.length / 60);
  const layout: Record<NodeId, Position> = { [SERVER]: { x: 0.5, y: 0.5 } };
  for (let ring = 0; ring < rings; ring++) {
    const own = peers.filter((_, i) => i % rings === ring);
    const radius = 0.44 - (0.24 * ring) / rings;
    Object.assign(layout, circleLayout(own, { y: 0.5, rx: radius, offset: ring / rings }));
  }
  return layout;
}

/** The share of free riders that each named value stands for. */
const NAMED_SHARES: Readonly<Record<string, number>> = { none: 0, some: 0.25 };

export function swarmOf(
  choices: Choices,
): Pick<LessonScenario, "nodes" | "layout" | "links" | "pace"> {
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
    pace: small ? 0.7 : 3,
  };
}
