/** Peers that store two photos in a distributed hash table, and a client that looks them up through one peer. */
import {
  circleLayout,
  clientTimers,
  DEFAULT_FAULTS,
  LARGE_CLUSTER,
  lesson,
  withVariants,
} from "#sdk";
import { MILLISECOND, SECOND, type Choices, type NodeId, type NodeSpec } from "#sdk";
import { figures } from "../../protocols/distributed-hash-table/figures.ts";
import { PHOTOS } from "../../protocols/distributed-hash-table/ids.ts";
import { photosFound, progress } from "../../protocols/distributed-hash-table/invariants.ts";
import { latestLookup, sampleMetrics } from "../../protocols/distributed-hash-table/metrics.ts";
import { createNodes, SMALL_RING } from "../../protocols/distributed-hash-table/network.ts";
import { rules } from "../../protocols/distributed-hash-table/text.ts";
import { legend, renderers } from "../../protocols/distributed-hash-table/view.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { lab } from "./lab.ts";
import { childFaces, childNames, parameters } from "./text.ts";

/** Places the peers on as many concentric circles as they need. */
function layoutOf(peers: readonly NodeId[]) {
  const count = Math.ceil(peers.length / 125);
  const circles = Array.from({ length: count }, (_, circle) => {
    const own = peers.filter((_peer, i) => i % count === circle);
    return Object.entries(circleLayout(own, { y: 0.5, rx: 0.44 - 0.025 * circle }));
  });
  return { ...Object.fromEntries(circles.flat()), c1: { x: 0.95, y: 0.06 } };
}

function variant(choices: Choices) {
  const nodes = createNodes(choices);
  const peers = nodes.slice(0, -1).map(({ id }) => id);
  const links = (from: NodeSpec, to: NodeSpec) => {
    const other = from.kind === "client" ? to : to.kind === "client" ? from : null;
    if (other && other.id !== peers[1] && nodes.length <= LARGE_CLUSTER) return null;
    return { latency: { type: "fixed", value: (other ? 50 : 100) * MILLISECOND } } as const;
  };
  return { nodes, links, layout: layoutOf(peers) };
}

export const scenario = lesson({
  id: "distributed-hash-table",
  ...withVariants(parameters, variant),
  rules,
  monitors: [photosFound, progress],
  metrics: [latestLookup, ...sampleMetrics, ...figures],
  hashRing: "ring",
  board: { figure: "route", side: "below" },
  dashboard: ["table", "growth"],
  faults: { ...DEFAULT_FAULTS, down: 3 },
  operations: [{ f: "find", label: "find", arguments: ["key"] }],
  keys: Object.keys(PHOTOS),
  timers: ["refresh", "republish", "timeout", "sample", ...clientTimers],
  renderers,
  legend,
  names: { c1: "Alice", ...Object.fromEntries(SMALL_RING.map((id) => [`n${id}`, `N${id}`])) },
  childNames,
  childFaces,
  pace: 0.3,
  recovery: 10 * SECOND,
  counterexamples,
  violations: {
    "photos-found": ["A lookup missed a stored photo", "A picture went missing!"],
  },
  lab,
});
