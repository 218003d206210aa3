/** Close-ups of the scheduler's trick and of waiting it out. */
import {
  defineChecks,
  figureMetric,
  MILLISECOND,
  type Card,
  type Illustration,
  type NodeId,
  type World,
} from "#sdk";
import { heard, waitOf, type BenOrMessage } from "./machine.ts";
import { EMPTY_ROUND, roundsFigure, type Round } from "./recent-rounds.ts";
import type { Bit } from "./round.ts";
import { hostileDelay, peers } from "./scheduler.ts";
import { formatValue, type logEvents } from "./text.ts";
import { lookOf } from "./view.ts";

/** The most nodes or messages that a card lists by name. */
const MAX_NAMED = 3;

/** Returns a card with each node's vote in a round. */
function roundCard({ round, votes, decided }: Omit<Round, "instance">, world: World): Card {
  const ids = peers.names(world);
  const named = ids.length <= MAX_NAMED;
  return {
    title: `Round ${round}`,
    tokens: ids.map((id) => ({
      ...(named && { text: id }),
      ...(votes[id] === undefined ? { state: "open" } : lookOf(votes[id])),
    })),
    tokensPerLine: named ? 1 : 3,
    ...(Object.keys(votes).length === 0 && { state: "open" }),
    ...(decided !== null && { severity: "good", stamp: formatValue(decided) }),
  };
}

/** Returns a round's messages that came too late, followed by those that the scheduler or a script is delaying now. */
export function delayedIn({ round, late }: Round, { packets, nodes }: World): Round["late"] {
  const held = packets
    .values()
    .filter(({ progress, since, sent }) => progress >= 1 || since > sent)
    .filter(({ message }) => (message as BenOrMessage).round === round);
  return [
    ...late,
    ...held.map(({ from, to, message: { type } }) => ({
      from: nodes[from]!.spec.id,
      to: nodes[to]!.spec.id,
      type,
    })),
  ];
}

/** Shows one round's votes, the messages that the scheduler delayed, and the votes that resulted. */
export const trick = roundsFigure("trick", (rounds, world) => {
  const [previous, last] = [rounds.at(-2), rounds.at(-1)!];
  const [before, after] =
    previous && (last.decided !== null || delayedIn(last, world).length === 0)
      ? [previous, last]
      : [last, { round: last.round + 1, ...EMPTY_ROUND }];
  const delayed = delayedIn(before, world);
  const [sender, ...otherSenders] = new Set(delayed.map(({ from }) => from));
  const isOneSender = sender !== undefined && otherSenders.length === 0;
  const scheduler: Card = {
    title: "Scheduler",
    emblem: "incoming-envelope",
    tone: "candidate",
    stamp: isOneSender ? `delays ${sender}` : `${delayed.length} delayed`,
    ...(delayed.length <= MAX_NAMED && {
      tokens: delayed.map(({ from, to, type }) => ({
        text: isOneSender ? `${type.toLowerCase()} to ${to}` : `${from} to ${to}`,
        tone: "candidate",
      })),
      tokensPerLine: 1,
    }),
  };
  const ids = peers.names(world);
  const repeats = ids.every((id) => id in after.votes && after.votes[id] === before.votes[id]);
  const cards: Card[] = [
    roundCard(before, world),
    scheduler,
    { ...roundCard(after, world), link: { sign: "to" } },
  ];
  return {
    type: "cards",
    title: "The votes, before and after",
    rows: [{ cards }],
    ...(repeats &&
      after.decided === null && { below: "Right back where they started.", severity: "bad" }),
  };
});

/** Shows what a node does at the end of a round, for each number of proposals, and can mark the second node's case. */
const rulesFigure = (id: string, isMarked: boolean) =>
  figureMetric(id, (world) => {
    const { fallback } = world.settings.parameters;
    const bit = fallback === "1" ? 1 : 0;
    const cards: Card[] = [
      { title: "Two or more", emblem: "helicopter", severity: "good", stamp: "decide it" },
      { title: "One", emblem: "ballot-box-with-ballot", stamp: "vote for it" },
      fallback === "coin"
        ? { title: "None", emblem: "coin", stamp: "flip a coin" }
        : { title: "None", ...lookOf(bit), stamp: `vote ${formatValue(bit)}` },
    ];
    const peer = isMarked ? peers.getContext(peers.all(world)[1]!) : null;
    const mark = (i: number) => void (cards[i] = { ...cards[i], state: "current" });
    if (peer?.step === "decided") mark(0);
    if (peer?.step === "proposing" && Object.keys(heard(peer)).length >= peer.n - peer.f)
      mark(Math.max(0, 2 - Object.values(heard(peer)).filter((value) => value !== null).length));
    return { type: "cards", title: "How many proposals name a place?", rows: [{ cards }] };
  });

export const rulebook = rulesFigure("rulebook", true);
export const plainRulebook = rulesFigure("plain-rulebook", false);

/** How far a trip has come. */
export interface Outcome {
  readonly hikers: readonly NodeId[];
  readonly round: number;
  readonly decision: Bit | null;
}

function outcomeOf(rounds: readonly Round[], world: World): Outcome {
  const { round, decided: decision } = rounds.at(-1)!;
  return { hikers: peers.names(world).slice(0, MAX_NAMED), round, decision };
}

export interface Tallies {
  readonly rounds: readonly Pick<Round, "round" | "votes" | "flipped">[];
  readonly outcome: Outcome;
}

export const tallies = roundsFigure("tallies", (rounds, world): Illustration<Tallies> => ({
  type: "illustration",
  name: "consensus-impossibility/tallies",
  title: "Do the votes ever match?",
  facts: {
    rounds: rounds.map(({ round, votes, flipped }) => ({ round, votes, flipped })),
    outcome: outcomeOf(rounds, world),
  },
}));

export interface Loop {
  readonly hikers: readonly {
    readonly id: NodeId;
    readonly before: Bit | null;
    readonly after: Bit | null;
    readonly reason: Round["reasons"][NodeId] | null;
  }[];
  /** The earlier of the two rounds. */
  readonly round: number;
}

/** Compares the votes of the latest two rounds. */
export const loop = roundsFigure("loop", (rounds, world): Illustration<Loop> => {
  const [before, after] = rounds.slice(-2);
  const hikers = peers
    .names(world)
    .slice(0, MAX_NAMED)
    .map((id) => ({
      id,
      before: before!.votes[id] ?? null,
      after: after?.votes[id] ?? null,
      reason: after?.reasons[id] ?? null,
    }));
  return {
    type: "illustration",
    name: "consensus-impossibility/loop",
    title: "Did any vote change?",
    facts: { hikers, round: before!.round },
  };
});

/** How long the nodes wait for a straggler, and how long the hostile scheduler holds it, in ms. */
export interface Standoff {
  readonly wait: number;
  readonly delay: number;
  /** The longest delay that the network allows, if it has a limit. */
  readonly limit?: number;
  readonly outcome?: Outcome;
}

const standoffIn = ({ settings }: World): Illustration<Standoff> => ({
  type: "illustration",
  name: "consensus-impossibility/standoff",
  title: "Who can hold out longer?",
  facts: { wait: waitOf(settings) / MILLISECOND, delay: hostileDelay(settings) / MILLISECOND },
});

export const standoff = figureMetric("standoff", standoffIn);

/** Adds the hikers to the standoff, for the steps that don't show the mountain. */
export const rescue = roundsFigure("rescue", (rounds, world): Illustration<Standoff> => {
  const picture = standoffIn(world);
  const limit = Number(world.settings.parameters["limit"]);
  const outcome = outcomeOf(rounds, world);
  return {
    ...picture,
    facts: { ...picture.facts, outcome, ...(Number.isFinite(limit) && { limit }) },
  };
});

export interface Waits {
  /** The first node's wait in each of the first rounds, in ms. */
  readonly waits: readonly number[];
  /** The most that the scheduler can delay a text, in ms. */
  readonly limit: number;
  readonly isDecided: boolean;
}

/** The picture has room for this many rounds. */
const MAX_WAITS = 4;

export const growingWaits = defineChecks<typeof logEvents>().defineMetric<readonly number[]>({
  id: "waits",
  start: () => [],
  step: (waits, _, world) =>
    waits.length < Math.min(MAX_WAITS, peers.getContext(world.nodes[0]!)?.round ?? 0)
      ? [...waits, waitOf(world.settings) / MILLISECOND]
      : waits,
  read: () => [],
  figure(waits, world): Illustration<Waits> | null {
    const limit = Number(world.settings.parameters["limit"]);
    if (Number.isNaN(limit)) return null;
    const isDecided = peers.getContext(world.nodes[0]!)?.step === "decided";
    return {
      type: "illustration",
      name: "consensus-impossibility/waits",
      title: "Double the wait until it works",
      facts: { waits, limit, isDecided },
    };
  },
});
