/** Assembles the lesson: peers book seats on one seat map, and each algorithm links them differently. */
import {
  circleLayout,
  clientsServed,
  DEFAULT_FAULTS,
  definePresets,
  lesson,
  nodeGroup,
  numberOf,
  SECOND,
  uniformMs,
  withVariants,
  type Choices,
  type NodeId,
  type NodeSpec,
} from "#sdk";
import { algorithmOf, COORDINATOR } from "../../protocols/mutual-exclusion/algorithms.ts";
import { coordinator } from "../../protocols/mutual-exclusion/coordinator.ts";
import { mutualExclusion, progressFault } from "../../protocols/mutual-exclusion/invariants.ts";
import { metrics } from "../../protocols/mutual-exclusion/metrics.ts";
import { uptimeOf } from "../../protocols/mutual-exclusion/outages.ts";
import { peer, SEAT_MAP } from "../../protocols/mutual-exclusion/peer.ts";
import { seatMap } from "../../protocols/mutual-exclusion/seat-map.ts";
import { parameters, presetTexts, rules } from "../../protocols/mutual-exclusion/text.ts";
import { renderers } from "../../protocols/mutual-exclusion/view.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { lab } from "./lab.ts";
import { childNames, names } from "./text.ts";

function variantOf(choices: Choices) {
  const { algorithm, peers } = choices;
  const ring = Array.from({ length: numberOf(peers) }, (_, i) => `c${i + 1}`);
  const isCentral = algorithm === "central";
  const latency = uptimeOf({ parameters: choices }) < 1 ? uniformMs(10, 20) : uniformMs(80, 160);
  const asks = (from: NodeId, to: NodeId) =>
    ring.includes(from) &&
    (to === SEAT_MAP || algorithmOf({ parameters: choices }).needs(from, ring).includes(to));
  const passesTo = (from: NodeId, to: NodeId) =>
    algorithm === "ring" &&
    ring.includes(from) &&
    ring[(ring.indexOf(from) + 1) % ring.length] === to;
  return {
    nodes: [
      ...nodeGroup(ring, { kind: "client", behavior: peer }),
      ...(isCentral ? [{ id: COORDINATOR, kind: "coordinator", behavior: coordinator }] : []),
      { id: SEAT_MAP, kind: "seat-map", behavior: seatMap },
    ],
    links: ({ id: from }: NodeSpec, { id: to }: NodeSpec) =>
      asks(from, to) || asks(to, from) || passesTo(from, to)
        ? { latency, order: "fifo" as const }
        : null,
    layout: {
      ...circleLayout(ring, { y: 0.5, rx: 0.44, offset: -0.5 }),
      ...(isCentral && { [COORDINATOR]: { x: 0.66, y: 0.52 } }),
      [SEAT_MAP]: { x: isCentral ? 0.34 : 0.5, y: 0.52 },
    },
  };
}

export const scenario = lesson({
  id: "mutual-exclusion",
  emblems: { coordinator: "key", "seat-map": "seat" },
  names,
  childNames,
  ...withVariants(parameters, variantOf),
  rules,
  monitors: [
    mutualExclusion,
    clientsServed({
      // A peer may have to wait for every other peer's turn.
      within: ({ parameters: { peers } }) => 3 * SECOND * numberOf(peers),
      blockedBy: (world) =>
        progressFault(world) ??
        (uptimeOf(world.settings) < 1 ? "nodes go offline at random" : null),
    }),
  ],
  metrics,
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0, duplication: 0 },
  operations: [{ f: "book", label: "book", arguments: [] }],
  timers: ["thinkTime", "lease", "disconnect", "reconnect"],
  renderers,
  presets: definePresets(presetTexts, {
    rush: ({ nodes }) =>
      nodes.flatMap(({ spec }) => (spec.kind === "client" ? `client ${spec.id} book` : [])),
  }),
  dashboard: ["messages", "availability"],
  pace: 0.3,
  recovery: 10 * SECOND,
  counterexamples,
  violations: {
    "mutual-exclusion": [
      "Two peers were in the critical section",
      "Two kids picked at the same time!",
    ],
    "clients-served": ["A request waited too long", "Someone waited too long!"],
  },
  lab,
});
