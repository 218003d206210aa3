/** Two ways to elect a leader: the bully algorithm on a full mesh, and the ring algorithm. */
import {
  drawAgain,
  circleLayout,
  lesson,
  MILLISECOND,
  pick,
  DEFAULT_FAULTS,
  numberOf,
  type Choices,
  type NodeId,
  type NodeSpec,
  type Seed,
} from "#sdk";
import { bully } from "../../protocols/leader-election/bully.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { ELECTOR, type ElectionConfig } from "../../protocols/leader-election/state.ts";
import {
  distances,
  eitherAlgorithm,
  towers,
  track,
  trackGoal,
} from "../../protocols/leader-election/pictures.ts";
import { examples } from "../../protocols/leader-election/examples.ts";
import { cost, leaders } from "../../protocols/leader-election/metrics.ts";
import {
  noSplitBrain,
  oneLeader,
  highestWins,
} from "../../protocols/leader-election/invariants.ts";
import { ring } from "../../protocols/leader-election/ring.ts";
import { legend, renderer } from "../../protocols/leader-election/view.ts";
import { presets } from "./text.ts";
import { parameters, rules } from "../../protocols/leader-election/text.ts";
import { lab } from "./lab.ts";

/** Returns the node IDs in ring order. */
function seatsOf(count: number, order: string, seed: Seed): readonly NodeId[] {
  const left = Array.from({ length: count }, (_, i) => `n${i + 1}`);
  if (order === "rising") return left;
  if (order === "falling") return left.toReversed();
  return Array.from({ length: count }, (_, draw) => {
    const next = pick(drawAgain(seed, draw), left);
    left.splice(left.indexOf(next), 1);
    return next;
  });
}

/** The mascots of six nodes, which are also their names for a child, from shortest to tallest. */
const ANIMALS = { n1: "Ant", n2: "Frog", n3: "Cat", n4: "Pig", n5: "Cow", n6: "Camel" };

function variantOf({ algorithm, nodes, seats }: Choices, seed: Seed) {
  const count = numberOf(nodes);
  const isRing = algorithm === "ring";
  const ids = seatsOf(count, isRing ? seats! : "rising", seed);
  // Large rings get faster links, so that one lap is short enough to watch.
  const [low, high] = count > 10 ? [16, 24] : [80, 120];
  const latency = { type: "uniform", low: low! * MILLISECOND, high: high! * MILLISECOND } as const;
  const config: ElectionConfig = { timeout: 4 * count * latency.high };
  const isNext = (from: NodeSpec, to: NodeSpec): boolean =>
    ids[(ids.indexOf(from.id) + 1) % count] === to.id;
  return {
    nodes: ids.map((id) => ({ id, kind: ELECTOR, behavior: isRing ? ring : bully, config })),
    links: (from: NodeSpec, to: NodeSpec) => {
      if (!isRing) return { latency };
      // Links are FIFO, because a late message with a lower ID would start another election.
      return isNext(from, to) ? { latency, order: "fifo" as const } : null;
    },
    names: Object.fromEntries(ids.map((id) => [id, id.replace("n", "P")])),
    childNames: {
      ...(count === 6 && ANIMALS),
      $900: "Ball",
      "The ring algorithm: pass IDs clockwise": "Another way: pass cards around a circle",
      down: "asleep",
      OK: "I’m awake!",
      forwarded: "passed on",
      candidate: "trying",
      leader: "captain",
      "Maya’s bank needs exactly one leader": "The team needs one captain to bring the ball",
      "acting leaders": "captains",
      Algorithm: "How to pick",
      Bully: "Ask someone taller",
      Ring: "Pass a card",
    },
    portrait: circleLayout(ids, { y: 0.5, rx: 0.4, ry: 0.4 }),
    layout: circleLayout(ids, { y: 0.48, rx: 0.36, ry: 0.36 }),
  };
}

/** With the bully algorithm, the number of messages at startup grows with the cube of the number of nodes. */
const MAX_BULLIES = 32;

const START = { algorithm: "bully", nodes: "6", seats: "mixed" };

export const scenario = lesson({
  id: "leader-election",
  version: 2,
  emblems: Object.fromEntries(
    Object.entries(ANIMALS).map(([id, name]) => [id, name.toLowerCase()]),
  ),
  ...variantOf(START, 1),
  variant: variantOf,
  variantUsesSeed: true,
  parameters,
  validateSettings: ({ parameters: { algorithm, nodes } }) =>
    algorithm === "bully" && numberOf(nodes) > MAX_BULLIES
      ? `with ${nodes} nodes, the bully algorithm sends too many messages to watch; choose at most ${MAX_BULLIES} nodes, or switch to the ring`
      : null,
  rules,
  monitors: [highestWins, oneLeader, noSplitBrain],
  violations: {
    "strongest-wins": [
      "A node won despite a reachable higher ID",
      "A shorter friend became captain!",
    ],
    "one-leader": ["The nodes didn’t agree on one leader", "The friends didn’t pick one captain!"],
    "no-split-brain": ["Multiple leaders (safety violated)", "Too many captains!"],
  },
  metrics: [cost, leaders, ...towers, track, trackGoal, distances, eitherAlgorithm, ...examples],
  presets,
  faults: { ...DEFAULT_FAULTS, down: 2 },
  renderers: { [ELECTOR]: renderer },
  legend,
  lab,
  counterexamples,
});
