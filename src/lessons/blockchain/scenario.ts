/** Blockchain: five miners of unequal power, a shop that waits for confirmations, and a miner who wants its money back. */
import {
  lesson,
  MILLISECOND,
  parseDuration,
  definePresets,
  SECOND,
  DEFAULT_FAULTS,
  type LessonScenario,
  type NodeId,
  type NodeSpec,
  type Position,
} from "#sdk";
import { attackerNode, type AttackerConfig } from "../../protocols/nakamoto/attacker.ts";
import { blockTree } from "../../protocols/nakamoto/figure.ts";
import { commonPrefix, paymentsStay } from "../../protocols/nakamoto/invariants.ts";
import { validateTimes } from "../../protocols/nakamoto/lesson.ts";
import { attackMetric, chainMetric } from "../../protocols/nakamoto/metrics.ts";
import { minerNode } from "../../protocols/nakamoto/miner.ts";
import type { PeerConfig } from "../../protocols/nakamoto/peer.ts";
import { shopNode, type ShopConfig } from "../../protocols/nakamoto/shop.ts";
import { nakamotoLegend, nakamotoRenderers } from "../../protocols/nakamoto/view.ts";
import { ATTACKER, MINER, SHOP } from "../../protocols/nakamoto/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, presetTexts, rules } from "./text.ts";
import { ECLIPSE, healAfter, isCut, SPLIT, simultaneousBlocks } from "./presets.ts";
import { lab } from "./lab.ts";

/** How many blocks behind the attacker gives up. */
const MAX_DEFICIT = 6;

/** Who tells whom: a ring of miners, with the attacker and the shop at two of them each. */
const NEIGHBORS: Readonly<Record<NodeId, readonly NodeId[]>> = {
  m1: ["m2", "m5"],
  m2: ["m1", "m3"],
  m3: ["m2", "m4", "shop"],
  m4: ["m3", "m5", "shop", "mallory"],
  m5: ["m4", "m1", "mallory"],
  shop: ["m3", "m4"],
  mallory: ["m4", "m5"],
};

/** Each miner's share of the honest hash power. */
const POWER: Readonly<Record<NodeId, number>> = { m1: 0.3, m2: 0.25, m3: 0.2, m4: 0.15, m5: 0.1 };

function peer(id: NodeId): PeerConfig {
  return { neighbors: NEIGHBORS[id]!, joining: 250 * MILLISECOND };
}

const attacker: AttackerConfig = { ...peer("mallory"), shop: "shop", maxDeficit: MAX_DEFICIT };
const shop: ShopConfig = { ...peer("shop"), customer: "mallory" };

const nodes: NodeSpec[] = [
  ...Object.entries(POWER).map(([id, power]): NodeSpec => {
    return { id, kind: MINER, behavior: minerNode, config: { ...peer(id), power } };
  }),
  { id: "shop", kind: SHOP, behavior: shopNode, config: shop },
  { id: "mallory", kind: ATTACKER, behavior: attackerNode, config: attacker },
];

/** @param delay on the mean, from a peer to its neighbour. */
function linksWith(delay: string): LessonScenario["links"] {
  const mean = parseDuration(delay)!;
  return (from, to) =>
    NEIGHBORS[from.id]!.includes(to.id) || [from, to].every(({ kind }) => kind !== MINER)
      ? { latency: { type: "uniform", low: Math.round(0.8 * mean), high: Math.round(1.2 * mean) } }
      : null;
}

const layout: Readonly<Record<NodeId, Position>> = {
  m1: { x: 0.3, y: 0.12 },
  m2: { x: 0.7, y: 0.12 },
  m5: { x: 0.13, y: 0.43 },
  m4: { x: 0.5, y: 0.43 },
  m3: { x: 0.87, y: 0.43 },
  mallory: { x: 0.28, y: 0.74 },
  shop: { x: 0.72, y: 0.74 },
};

const presets = definePresets(presetTexts, {
  twins: simultaneousBlocks,
  split: (world) => (isCut(world) ? ["heal"] : healAfter(world, SPLIT, 4)),
  eclipse: (world) => (isCut(world) ? ["heal"] : healAfter(world, ECLIPSE, 8)),
  "hasty-shop": ["seed 4", "set share 30%", "set confirmations 1"],
  majority: ["seed 4", "set share 51%", "set confirmations 6"],
});
export const scenario = lesson({
  id: "blockchain",
  nodes,
  links: linksWith("50ms"),
  variant: ({ delay }) => ({ links: linksWith(delay!) }),
  validateSettings: validateTimes,
  parameters,
  rules,
  monitors: [commonPrefix, paymentsStay],
  metrics: [chainMetric, attackMetric, blockTree],
  // What the theorems take for granted: messages arrive in time, and a majority of the hash power works. Partitions are for hands.
  faults: { ...DEFAULT_FAULTS, cut: false, partition: false, loss: 0.1 },
  timers: ["mining", "joining"],
  renderers: nakamotoRenderers,
  layout,
  legend: nakamotoLegend,
  presets,
  pace: 0.3,
  recovery: 6 * SECOND,
  lab,
  counterexamples,
});
