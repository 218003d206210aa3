/** Collects the facts for the picture of the mountain: what each hiker's phone shows, and what the scheduler holds. */
import {
  meanDelay,
  numberOf,
  ruleOn,
  SECOND,
  type Illustration,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import { delayedIn } from "./close-ups.ts";
import { heard, inputOf, type Durable } from "./machine.ts";
import { roundsFigure, type Round } from "./recent-rounds.ts";
import { ENOUGH_PROPOSALS, type Bit, type Proposed } from "./round.ts";
import { LATENCY, peers } from "./scheduler.ts";
import { parameters } from "./text.ts";

export interface Hiker extends Pick<Durable, "step" | "round" | "value" | "proposal"> {
  readonly id: NodeId;
  /** The values that it has for the current step, including its own. */
  readonly heard: Readonly<Record<NodeId, Proposed>>;
  /** A hiker whose text for the previous step arrived too late to count. */
  readonly straggler: NodeId | null;
  readonly hasFlipped: boolean;
  readonly reason: Round["reasons"][NodeId] | null;
  /** Whether it has decided in the latest instance of consensus, and not just in an earlier one. */
  readonly hasArrived: boolean;
}

export interface Mountain {
  readonly hikers: readonly Hiker[];
  readonly isHostile: boolean;
  /** The messages that the scheduler has delayed in the latest round. */
  readonly delayed: Round["late"];
  /** The values that were decided in the latest instance. */
  readonly decisions: readonly Bit[];
  readonly hasLinks: boolean;
  /** What the signpost says, or null if there’s no signpost. */
  readonly fallback: Bit | "coin" | null;
  /** When the blizzard hits, if there's one, and how long the hikers wait for a straggler, in ms, if the learner sets that. */
  readonly blizzard?: { readonly at: Micros; readonly wait?: number };
  /** The only place where the helicopter can land, if an exercise asks for one. */
  readonly landing?: Bit;
  /** The picture shows only what this hiker knows. */
  readonly viewer?: NodeId;
  /** The picture shows only how each round starts, without texts or timers. */
  readonly isTimeLapse?: true;
  /** How long each link takes, if the learner plans the delays. */
  readonly links?: Inboxes["links"];
}

export interface Inboxes {
  readonly hikers: readonly Hiker[];
  readonly links: readonly { readonly from: NodeId; readonly to: NodeId; readonly delay: Micros }[];
}

/** The picture has room for this many hikers. */
const SHOWN = 3;
const BLIZZARD = 2.5 * SECOND;
/** How long the hikers wait for a straggler by default, in ms. */
const USUAL_WAIT = numberOf(parameters.find(({ id }) => id === "wait")!.values[0]!.value);
const QUESTION = "Can all three agree on the cabin or the bridge?";
const COIN_TRIP = "Another trip: unsure hikers flip a coin";

/** Returns the number of the latest instance of consensus, which is 1 before the first vote. */
const instanceIn = (world: World): number =>
  Math.max(1, ...peers.all(world).map((node) => peers.contextOrDisk(node).instance ?? 0));

function stragglerOf(id: NodeId, step: Hiker["step"], round: number, rounds: readonly Round[]) {
  if (step !== "voting" && step !== "proposing") return null;
  const [previous, missed] = step === "voting" ? [round - 1, "Proposal"] : [round, "Vote"];
  const late = rounds.find((one) => one.round === previous)?.late;
  return late?.find(({ to, type }) => to === id && type === missed)?.from ?? null;
}

function linksOf(hikers: readonly Hiker[], world: World): Inboxes["links"] {
  const ids = hikers.map(({ id }) => id);
  return ids.flatMap((to) =>
    ids
      .filter((from) => from !== to)
      .map((from) => ({ from, to, delay: meanDelay(world, from, to) })),
  );
}

export function mountainIn(rounds: readonly Round[], world: World): Illustration<Mountain> {
  const latest = instanceIn(world);
  const hikers = peers
    .all(world)
    .slice(0, SHOWN)
    .map((node): Hiker => {
      const { id } = node.spec;
      const peer = peers.getContext(node);
      const {
        step = "idle",
        instance,
        round = 0,
        value = 0,
        proposal = null,
      } = peers.contextOrDisk(node) as Partial<Durable>;
      const hasFlipped = rounds.some((one) => one.round === round && one.flipped.includes(id));
      const own = peer && step === "idle" ? inputOf(peer) : value;
      return {
        id,
        step,
        round,
        value: own,
        proposal,
        hasFlipped,
        straggler: stragglerOf(id, step, round, rounds),
        reason: rounds.find((one) => one.round === round)?.reasons[id] ?? null,
        hasArrived: step === "decided" && instance === latest,
        heard: !peer ? {} : step === "idle" ? { [id]: own } : heard(peer),
      };
    });
  const delayed = delayedIn(rounds.at(-1)!, world).slice(0, SHOWN * SHOWN);
  const isHostile =
    world.settings.parameters["scheduler"] === "hostile" ||
    rounds.some((round) => delayedIn(round, world).length > 0);
  const decisions = [
    ...new Set(hikers.filter(({ hasArrived }) => hasArrived).map(({ value }) => value)),
  ];
  const setting = world.settings.parameters["fallback"];
  const fallback = setting === "coin" ? setting : setting === "1" ? 1 : 0;
  return {
    type: "illustration",
    name: "consensus-impossibility/mountain",
    title: QUESTION,
    facts: { hikers, isHostile, delayed, decisions, fallback, hasLinks: false },
  };
}

/** Returns a title that says what sets this trip apart, or null if there’s nothing to tell. */
function tripOf({ hikers, isHostile, fallback }: Mountain, world: World): string | null {
  const dead = peers.all(world).find((node) => !peers.getContext(node));
  if (dead) return `Another trip: ${dead.spec.id}’s phone is dead`;
  // A role-play's slow links are a secret.
  if (slowSenderOf(hikers, world)) return null;
  if (fallback === "coin") return COIN_TRIP;
  if (fallback === 1) return "Another trip: the sign now says Cabin";
  const wait = numberOf(world.settings.parameters["wait"]);
  if (wait > USUAL_WAIT) return `Another trip: the hikers wait ${wait} ms`;
  return isHostile ? "Another trip: the scheduler delays texts" : null;
}

const slowSenderOf = (hikers: readonly Hiker[], world: World): NodeId | undefined =>
  linksOf(hikers, world).find(({ delay }) => delay > LATENCY)?.from;

export const mountain = roundsFigure("mountain", (rounds, world) => {
  const picture = mountainIn(rounds, world);
  return { ...picture, title: tripOf(picture.facts, world) ?? QUESTION };
});

/** Leaves out the scheduler and the fallback, for the steps that come before them. */
function quietMountainIn(rounds: readonly Round[], world: World): Illustration<Mountain> {
  const picture = mountainIn(rounds, world);
  const hikers = picture.facts.hikers.map((hiker) => ({ ...hiker, reason: null }));
  return {
    ...picture,
    facts: { ...picture.facts, hikers, isHostile: false, delayed: [], fallback: null },
  };
}

export const quietMountain = roundsFigure("quiet-mountain", (rounds, world) => {
  const picture = quietMountainIn(rounds, world);
  if (!ruleOn(world.settings, ENOUGH_PROPOSALS))
    return { ...picture, title: "Another trip: each hiker trusts their own count" };
  const slow = slowSenderOf(picture.facts.hikers, world);
  const title = slow ? `Another trip: ${slow}’s texts are slow` : tripOf(picture.facts, world);
  return { ...picture, title: title ?? "First trip: can all three agree on one place?" };
});

/** Has one title for two stacked runs. */
export const twinMountain = roundsFigure("twin-mountain", (rounds, world) => ({
  ...quietMountainIn(rounds, world),
  title: "Can n2 tell these two trips apart?",
}));

/** Shows only the start of each round, because its steps would flicker during fast playback. */
export const timeLapse = roundsFigure("time-lapse", (rounds, world): Illustration<Mountain> => {
  const picture = mountainIn(rounds, world);
  const hikers = picture.facts.hikers.map((hiker): Hiker =>
    hiker.step === "idle" || hiker.step === "decided"
      ? hiker
      : {
          ...hiker,
          step: "voting",
          heard: { [hiker.id]: hiker.value },
          straggler: null,
          reason: null,
        },
  );
  return {
    ...picture,
    title:
      picture.facts.fallback === "coin"
        ? COIN_TRIP
        : world.settings.parameters["inputs"] === "most-0"
          ? "Another trip: two hikers want Bridge"
          : "Time-lapse: how each round starts",
    facts: { ...picture.facts, hikers, isTimeLapse: true },
  };
});

/** Has the signpost and a helicopter at the bridge, but doesn't blame the scheduler for a paused phone. */
export const calmMountain = roundsFigure("calm-mountain", (rounds, world) => {
  const picture = mountainIn(rounds, world);
  return { ...picture, facts: { ...picture.facts, isHostile: false, delayed: [], landing: 0 } };
});

/** Has the helicopter waiting at the cabin. */
export const cabinMountain = roundsFigure("cabin-mountain", (rounds, world) => {
  const picture = mountainIn(rounds, world);
  return { ...picture, facts: { ...picture.facts, landing: 1 } };
});

/** Keeps the other phones hidden between two of Bob's decisions on one trip. */
export const bobsMountain = roundsFigure("bobs-mountain", (rounds, world) => {
  const picture = mountainIn(rounds, world);
  return { ...picture, facts: { ...picture.facts, viewer: "n2" } };
});

/** Always shows the scheduler, because the learner plays it. */
export const yourMountain = roundsFigure("your-mountain", (rounds, world) => {
  const picture = mountainIn(rounds, world);
  return {
    ...picture,
    facts: {
      ...picture.facts,
      links: linksOf(picture.facts.hikers, world),
      isHostile: true,
      blizzard: { at: BLIZZARD },
    },
  };
});

/** Adds the blizzard, for a trip on which the hikers just keep waiting. */
export const snowyMountain = roundsFigure("snowy-mountain", (rounds, world) => {
  const picture = mountainIn(rounds, world);
  return { ...picture, facts: { ...picture.facts, blizzard: { at: BLIZZARD } } };
});

/** Adds the deadline of the exercise in which the learner picks the wait. */
export const stormyMountain = roundsFigure("stormy-mountain", (rounds, world) => {
  const picture = mountainIn(rounds, world);
  const blizzard = { at: BLIZZARD, wait: numberOf(world.settings.parameters["wait"]) };
  return { ...picture, facts: { ...picture.facts, blizzard } };
});

/** Shows how long the texts to each hiker take, and which votes arrived in time. */
export const inboxes = roundsFigure("inboxes", (rounds, world): Illustration<Inboxes> => {
  const hikers = mountainIn(rounds, world).facts.hikers.map((hiker, i) => {
    const peer = peers.getContext(peers.all(world)[i]!);
    return peer?.step === "proposing"
      ? { ...hiker, heard: heard({ ...peer, step: "voting" }) }
      : hiker;
  });
  const links = linksOf(hikers, world);
  return {
    type: "illustration",
    name: "consensus-impossibility/inboxes",
    title: "How long does each text take?",
    facts: { hikers, links },
  };
});

/** In the lab, texts can be late for many reasons, so the scheduler appears only while it's hostile. */
export const labMountain = roundsFigure("lab-mountain", (rounds, world) => {
  if (peers.all(world).length > SHOWN) return null;
  const picture = mountainIn(rounds, world);
  const isHostile = world.settings.parameters["scheduler"] === "hostile";
  const delayed = isHostile ? delayedIn({ ...rounds.at(-1)!, late: [] }, world) : [];
  return {
    ...picture,
    title: `Decision ${instanceIn(world)}: cabin or bridge?`,
    facts: { ...picture.facts, isHostile, delayed, hasLinks: true },
  };
});
