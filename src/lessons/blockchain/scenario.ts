/** Blockchain: miners of unequal power, a shop that waits for confirmations, and a miner who wants its money back. */
import {
  lesson,
  MILLISECOND,
  definePresets,
  SECOND,
  DEFAULT_FAULTS,
  circleLayout,
  numberOf,
  type LessonScenario,
  type NodeId,
  type NodeSpec,
  type Position,
  type Choices,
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
import { eclipse, healAfter, isCut, split, simultaneousBlocks } from "./presets.ts";
import { lab } from "./lab.ts";

/** How many blocks behind the attacker gives up. */
const MAX_DEFICIT = 6;

/** Returns who tells whom: a ring of miners, with the attacker and the shop at two of the last three each. */
function neighborsOf(miners: readonly NodeId[]): Readonly<Record<NodeId, readonly NodeId[]>> {
  const visitors = { shop: miners.slice(-3, -1), mallory: miners.slice(-2) };
  const ring = miners.map((id, i) => {
    const [previous, next] = [miners.at(i - 1)!, miners[(i + 1) % miners.length]!];
    const attached = Object.entries(visitors).flatMap(([name, hosts]) =>
      hosts.includes(id) ? [name] : [],
    );
    return [id, [...(i === 0 ? [next, previous] : [previous, next]), ...attached]] as const;
  });
  return { ...Object.fromEntries(ring), ...visitors };
}

function networkOf(choices: Choices): Pick<LessonScenario, "nodes" | "links" | "layout"> {
  const count = numberOf(choices["miners"]);
  const miners = Array.from({ length: count }, (_, i) => `m${i + 1}`);
  const neighbors = neighborsOf(miners);
  const peer = (id: NodeId): PeerConfig => ({
    neighbors: neighbors[id]!,
    joining: 250 * MILLISECOND,
  });
  const attacker: AttackerConfig = { ...peer("mallory"), shop: "shop", maxDeficit: MAX_DEFICIT };
  const shop: ShopConfig = { ...peer("shop"), customer: "mallory" };
  // The honest hash power is divided in the ratio count + 1 : … : 3 : 2.
  const powerOf = (i: number) => (count + 1 - i) / ((count * (count + 3)) / 2);
  const mean = numberOf(choices["delay"]);
  return {
    nodes: [
      ...miners.map((id, i): NodeSpec => {
        return { id, kind: MINER, behavior: minerNode, config: { ...peer(id), power: powerOf(i) } };
      }),
      { id: "shop", kind: SHOP, behavior: shopNode, config: shop },
      { id: "mallory", kind: ATTACKER, behavior: attackerNode, config: attacker },
    ],
    links: (from, to) =>
      neighbors[from.id]!.includes(to.id) || [from, to].every(({ kind }) => kind !== MINER)
        ? {
            latency: { type: "uniform", low: Math.round(0.8 * mean), high: Math.round(1.2 * mean) },
          }
        : null,
    layout:
      count === 5
        ? FIVE_MINERS
        : {
            // The offset puts the next-to-last miner at the bottom, between the attacker and the shop.
            ...circleLayout(miners, { y: 0.35, rx: 0.38, ry: 0.25, offset: 2 - count / 2 }),
            mallory: { x: 0.28, y: 0.82 },
            shop: { x: 0.72, y: 0.82 },
          },
  };
}

const FIVE_MINERS: Readonly<Record<NodeId, Position>> = {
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
  split: (world) => (isCut(world) ? ["heal"] : healAfter(world, split(world), 4)),
  eclipse: (world) => (isCut(world) ? ["heal"] : healAfter(world, eclipse(world), 8)),
  "hasty-shop": ["seed 4", "set share 30%", "set confirmations 1"],
  majority: ["seed 4", "set share 51%", "set confirmations 6"],
});
export const scenario = lesson({
  id: "blockchain",
  ...networkOf({ miners: "5", delay: "50ms" }),
  variant: networkOf,
  validateSettings: validateTimes,
  parameters,
  rules,
  monitors: [commonPrefix, paymentsStay],
  metrics: [chainMetric, attackMetric, blockTree],
  // What the theorems take for granted: messages arrive in time, and a majority of the hash power works. Partitions are for hands.
  faults: { ...DEFAULT_FAULTS, cut: false, partition: false, loss: 0.1 },
  timers: ["mining", "joining"],
  renderers: nakamotoRenderers,
  legend: nakamotoLegend,
  presets,
  pace: 0.3,
  recovery: 6 * SECOND,
  lab,
  counterexamples,
});
