/** What a lieutenant knows of the order under way, and the pure functions that move it. */
import { ruleOn, type Boot, type NodeEvent, type NodeId, type Received, type Settings } from "#sdk";
import { maxTraitors } from "./counts.ts";
import { RETREAT, type GeneralsMessage, type Plan, type Relay } from "./messages.ts";
import * as relayTree from "./relay-tree.ts";
import type { RelayTree } from "./relay-tree.ts";
import { nearestNumber, type Schedule } from "./schedule.ts";

export interface LieutenantContext extends Settings {
  readonly id: NodeId;
  readonly commander: NodeId;
  /** The other lieutenants. */
  readonly others: readonly NodeId[];
  readonly schedule: Schedule;
  /** The order that it hears, or heard last; 0: none yet. */
  readonly number: number;
  /** The m of OM(m), for this order: how often what was heard is passed on. */
  readonly depth: number;
  readonly round: number;
  readonly tree: RelayTree;
  /** What it obeys; null while it collects. */
  readonly obeys: Plan | null;
}

/** What a step changes of it. */
type Change = Partial<LieutenantContext>;

/** Off: orders are passed on as often as is asked for, however few generals there are. */
export const ENOUGH_LOYAL = "enough-loyal";

export function startLieutenant({ id, peers, members, config, settings }: Boot): LieutenantContext {
  return {
    id,
    commander: members["commander"]?.[0] ?? "",
    others: peers,
    schedule: config as Schedule,
    rules: settings.rules,
    parameters: settings.parameters,
    number: 0,
    depth: 0,
    round: 0,
    tree: relayTree.EMPTY_TREE,
    obeys: null,
  };
}

/** How often what is heard is passed on: as often as is asked for, but with the rule no more often than so many generals bear. */
export function depthOf(settings: Settings, generals: number): number {
  const requestedDepth = Number(settings.parameters["m"] ?? 1);
  return ruleOn(settings, ENOUGH_LOYAL)
    ? Math.min(requestedDepth, maxTraitors(generals))
    : requestedDepth;
}

/** The next order begins: nothing is heard yet. */
export function begin(lieutenant: LieutenantContext, { now }: NodeEvent): Change {
  return {
    number: nearestNumber(lieutenant.schedule, now),
    // The commander and itself are generals, too.
    depth: depthOf(lieutenant, lieutenant.others.length + 2),
    round: 0,
    tree: relayTree.EMPTY_TREE,
    obeys: null,
  };
}

/** Whether a message belongs to the round that is under way, and comes from whom it names. What is early or late counts as absent. */
export function isInTime(
  { number, round, commander, others }: LieutenantContext,
  message: Received<GeneralsMessage>,
): boolean {
  const { from } = message;
  if (message.number !== number) return false;
  if (message.type === "Order") return round === 0 && from === commander;
  const [first, ...relayers] = message.path;
  return (
    first === commander &&
    relayers.length === round &&
    relayers.at(-1) === from &&
    new Set(relayers).size === relayers.length &&
    relayers.every((relayer) => others.includes(relayer))
  );
}

export function collect({ tree }: LieutenantContext, message: GeneralsMessage): Change {
  const path = message.type === "Order" ? [] : message.path.slice(1);
  return { tree: relayTree.withReport(tree, path, message.plan) };
}

/** What it says to whom when a round is over: everything that came in it, to everybody through whose mouth it has not gone. */
export function relays({ id, commander, others, number, round, tree }: LieutenantContext) {
  return relayTree.pathsThrough(others, round).flatMap((relayers) => {
    const message: Relay = {
      type: "Relay",
      number,
      plan: relayTree.heardOn(tree, relayers) ?? RETREAT,
      path: [commander, ...relayers, id],
    };
    return others.filter((other) => !relayers.includes(other)).map((to) => ({ to, message }));
  });
}

/** From whom nothing came in this round, on one path at least. */
export function absent({ commander, others, round, tree }: LieutenantContext): readonly NodeId[] {
  if (round === 0) return tree.heard === null ? [commander] : [];
  const missing = relayTree
    .pathsThrough(others, round)
    .filter((relayers) => relayTree.heardOn(tree, relayers) === null);
  return [...new Set(missing.map((relayers) => relayers.at(-1)!))];
}

/** What it makes of the whole tree: the order that it obeys. */
export function verdictOf({ tree, others, depth }: LieutenantContext): Plan {
  return relayTree.valueOf(tree, others, depth);
}

/** What that is the majority of: its own value, and what it makes of each other lieutenant's report. */
export function countVotes({ tree, others, depth }: LieutenantContext) {
  const votes = relayTree.valuesOf(tree, others, depth);
  const attacks = votes.filter((plan) => plan === "attack").length;
  return { attacks, retreats: votes.length - attacks };
}
