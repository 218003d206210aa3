/** Collects the facts for the pictures of the FLP proof: which decisions are still reachable from a set of votes. */
import { figureMetric, type Illustration, type NodeId, type World } from "#sdk";
import { mountainIn, type Mountain } from "./mountain.ts";
import { roundsFigure } from "./recent-rounds.ts";
import type { Bit, Group } from "./round.ts";
import { peers } from "./scheduler.ts";

const BITS = [1, 0] as const;

/**
 * Returns whether some order of messages leads from these votes to a decision for `value`. That takes a majority for it,
 * or a fallback to it once the scheduler has hidden f of the votes against it.
 */
function canDecide(value: Bit, votes: readonly Bit[], { nodes, settings }: World): boolean {
  const { n, f } = nodes[0]!.spec.config as Group;
  const against = votes.filter((vote) => vote !== value).length;
  const isFallback = settings.parameters["fallback"] !== String(1 - value);
  return 2 * (votes.length - against) > n || (isFallback && 2 * (against - f) <= n);
}

/** The pictures have room for this many nodes. */
const SHOWN = 3;

export interface Inputs {
  readonly ids: readonly NodeId[];
  /** Whether the learner can crash a node to hide its input. */
  readonly isMasked: boolean;
}

function inputs(world: World, title: string, isMasked: boolean): Illustration<Inputs> {
  const facts = { ids: peers.names(world).slice(0, SHOWN), isMasked };
  return { type: "illustration", name: "consensus-impossibility/inputs", title, facts };
}

/** Shows the claim that the proof refutes, which is that the inputs determine the decision. The majority is the example. */
export const flip = figureMetric("flip", (world) =>
  inputs(world, "Suppose that only the inputs matter", false),
);

export const masked = figureMetric("masked", (world) =>
  inputs(world, "What if one phone dies?", true),
);

export interface Orders {
  readonly step: "pivot" | "swap" | "fork";
  readonly ids: readonly NodeId[];
}

function orders(world: World, step: Orders["step"], title: string): Illustration<Orders> {
  const facts = { step, ids: peers.names(world).slice(0, SHOWN) };
  return { type: "illustration", name: "consensus-impossibility/orders", title, facts };
}

/** Shows the second claim that the proof refutes, which is that one message settles the decision whenever it arrives. */
export const pivot = figureMetric("pivot", (world) =>
  orders(world, "pivot", "What if one text always settles it?"),
);

/** Shows why the order of two messages to different nodes can't settle the decision: both orders reach the same state. */
export const swap = figureMetric("swap", (world) =>
  orders(world, "swap", "What if the texts go to different hikers?"),
);

/** Shows why the order of two messages at one node can't settle the decision: the others might never learn that order. */
export const fork = figureMetric("fork", (world) =>
  orders(world, "fork", `What if both texts go to ${peers.names(world)[1]}?`),
);

export interface Ridge extends Pick<Mountain, "hikers" | "fallback" | "delayed"> {
  /** Whether the scheduler never slips up. */
  readonly isEndless: boolean;
  /** The decisions that the run can still lead to. */
  readonly reachable: readonly Bit[];
}

export const endless = roundsFigure("endless", (rounds, world): Illustration<Ridge> => {
  const { hikers, fallback, delayed } = mountainIn(rounds, world).facts;
  const isEndless = world.settings.parameters["scheduler"] === "hostile";
  const last = rounds.findLast(
    ({ votes }) => Object.keys(votes).length === peers.names(world).length,
  );
  // If no one saw a majority, everyone will fall back, even before the next votes are cast.
  const areAllUnsure = hikers.every(({ round, step, proposal, reason }) =>
    round === last?.round ? step === "proposing" && proposal === null : reason === "fallback",
  );
  const reachable = BITS.filter((value) =>
    areAllUnsure && fallback !== "coin"
      ? value === fallback
      : !last || canDecide(value, Object.values(last.votes), world),
  );
  return {
    type: "illustration",
    name: "consensus-impossibility/ridge",
    title: "Which decisions are still possible?",
    facts: { hikers, fallback, delayed, isEndless, reachable },
  };
});

export interface Cast {
  readonly ids: readonly NodeId[];
}

export interface Goals extends Cast {
  /** Whether the picture grades the stalled trip, instead of showing a violation of every property. */
  readonly isScorecard: boolean;
}

export const goals = figureMetric("goals", (world): Illustration<Goals> => ({
  type: "illustration",
  name: "consensus-impossibility/goals",
  title: "Three ways to fail",
  facts: { ids: peers.names(world).slice(0, SHOWN), isScorecard: false },
}));

export const scorecard = figureMetric("scorecard", (world): Illustration<Goals> => ({
  type: "illustration",
  name: "consensus-impossibility/goals",
  title: "What went wrong on this trip?",
  facts: { ids: peers.names(world).slice(0, SHOWN), isScorecard: true },
}));

export const relay = figureMetric("relay", (world): Illustration<Cast> => ({
  type: "illustration",
  name: "consensus-impossibility/relay",
  title: "Can one crash split them up?",
  facts: { ids: peers.names(world).slice(0, SHOWN) },
}));
