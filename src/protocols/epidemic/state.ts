/**
 * A member's state, and the pure functions that decide when it takes a turn and when it stops spreading an update.
 */
import {
  between,
  drawAgain,
  happens,
  numberOf,
  type Boot,
  type Micros,
  type NodeId,
  type RandomValue,
  type Settings,
  type StepInput,
} from "#sdk";
import type { News } from "./messages.ts";
import { Peers } from "./peers.ts";

/** The kind of node that gossips. */
export const MEMBER = "member";

/** With this rule off, members never compare copies, so one that the rumor missed never gets the update. */
export const ANTI_ENTROPY = "anti-entropy";
/** With this rule off, updates are kept only in memory. */
export const STABLE_STORAGE = "stable-storage";

/** Whether members send updates to their peers, ask their peers for updates, or both. */
export type Mode = "push" | "pull" | "push-pull";

/**
 * When a member stops spreading an update. Either only wasted contacts count (feedback) or all do (blind), and it
 * stops after k of them (counter) or with probability 1/k at each (coin).
 */
export type StopRule = "feedback-counter" | "feedback-coin" | "blind-counter" | "blind-coin";

/** The configuration that all members share. Times are in µs on the member's clock. */
export interface EpidemicConfig {
  readonly round: Micros;
  /** Each member takes its turn at a random time within this span after a round starts. */
  readonly spread: Micros;
  /** The number of rounds between two anti-entropy comparisons. */
  readonly antiEntropyPeriod: number;
  /** The member that makes the first update, at the time `start`. */
  readonly first: NodeId;
  readonly start: Micros;
  /** How long a member waits before it makes an update by itself. The user can fire that timer sooner. */
  readonly updatePeriod: Micros;
}

export interface EpidemicContext extends Settings {
  readonly id: NodeId;
  readonly peers: Peers;
  readonly config: EpidemicConfig;
  readonly news: News | null;
  /** The round in which the update arrived. The member spreads it from the next round on. */
  readonly since: number;
  /** The contacts that count toward stopping. With feedback, these are consecutive wasted contacts. */
  readonly contacts: number;
  /** Whether a peer has reported since the last turn that the update was new to it. */
  readonly informedPeer: boolean;
  /** Who has asked since the last turn: nobody, only peers that had the update, or a peer that lacked it. */
  readonly asked: "nobody" | "knowing" | "lacking";
}

/** What a member keeps on disk. */
export interface EpidemicDisk {
  readonly news?: News;
}

export function initialContext({ id, members, settings, config }: Boot): EpidemicContext {
  return {
    id,
    peers: new Peers(id, members[MEMBER] ?? []),
    config: config as EpidemicConfig,
    parameters: settings.parameters,
    rules: settings.rules,
    news: null,
    since: -1,
    contacts: 0,
    informedPeer: false,
    asked: "nobody",
  };
}

// ── Settings ──────────────────────────────────────────────────────────────────────────────────────────────────

type Parameters = Pick<Settings, "parameters">;

export function modeIn({ parameters }: Parameters): Mode {
  return (parameters["mode"] ?? "push") as Mode;
}

export function fanOutIn({ parameters }: Parameters): number {
  return numberOf(parameters["fan-out"] ?? "1");
}

/** Returns the round, counted from the first update, in which the fan-out is tripled, or null if there is none. */
export function boostIn({ parameters }: Parameters): number | null {
  return numberOf(parameters["boost"] ?? "0") || null;
}

/** Returns the stopping rule's k, or null if members never stop. */
export function limitIn({ parameters }: Parameters): number | null {
  const k = parameters["k"] ?? "never";
  return k === "never" ? null : numberOf(k);
}

export function stopRuleIn({ parameters }: Parameters): StopRule {
  return (parameters["losing"] ?? "feedback-counter") as StopRule;
}

function isBlind(settings: Parameters): boolean {
  return stopRuleIn(settings).startsWith("blind");
}

/** Returns whether a rumor's receiver should say if it already had the update. */
export function wantsFeedback(settings: Parameters): boolean {
  return limitIn(settings) !== null && !isBlind(settings) && modeIn(settings) !== "pull";
}

// ── Rounds ────────────────────────────────────────────────────────────────────────────────────────────────────

type Clock = Pick<StepInput, "monotonic">;

export function roundAt({ round }: EpidemicConfig, now: Micros): number {
  return Math.floor(now / round);
}

/** Returns the time until the member's turn in the given round, in µs. */
function untilTurnIn(
  config: EpidemicConfig,
  round: number,
  now: Micros,
  random: RandomValue,
): Micros {
  return Math.max(1, round * config.round + between(random, 0, config.spread) - now);
}

export function untilNextRound(
  { config }: EpidemicContext,
  random: RandomValue,
  { monotonic }: Clock,
): Micros {
  return untilTurnIn(config, roundAt(config, monotonic) + 1, monotonic, random);
}

/** Returns the time until a non-infective member's turn: the next round if it pulls, or else the next comparison. */
export function untilIdleTurn(context: EpidemicContext, random: RandomValue, clock: Clock): Micros {
  if (modeIn(context) !== "push") return untilNextRound(context, random, clock);
  const { config } = context;
  const period = config.antiEntropyPeriod;
  const round = (Math.floor(roundAt(config, clock.monotonic) / period) + 1) * period;
  return untilTurnIn(config, round, clock.monotonic, random);
}

/** Returns whether the member got its update in an earlier round, and can therefore spread it. */
export function canSpread({ config, since }: EpidemicContext, now: Micros): boolean {
  return since < roundAt(config, now);
}

// ── News ──────────────────────────────────────────────────────────────────────────────────────────────────────

/** Creates an update whose timestamp is later than that of the member's current one. */
export function ownNews({ id, news }: EpidemicContext, now: Micros): News {
  return {
    at: news === null ? now : Math.max(now, news.at + 1),
    origin: id,
    number: (news?.number ?? 0) + 1,
  };
}

/** Returns the color of a spreading update. One that is concurrent with the first update gets a different color. */
export function toneOf({ number, origin }: News, first: NodeId): "candidate" | "leader" {
  return number === 1 && origin !== first ? "leader" : "candidate";
}

// ── Stopping ──────────────────────────────────────────────────────────────────────────────────────────────────

/** Returns whether the member stops spreading its update after this many additional contacts. */
export function shouldStop(
  context: EpidemicContext,
  contacts: number,
  random: RandomValue,
): boolean {
  const k = limitIn(context);
  if (k === null || contacts === 0) return false;
  if (stopRuleIn(context).endsWith("counter")) return context.contacts + contacts >= k;
  for (let i = 0; i < contacts; i++) if (happens(drawAgain(random, 201 + i), 1 / k)) return true;
  return false;
}

/** Returns how many contacts count toward stopping in this turn, including peers' questions since the last one. */
export function contactsAtTurn(context: EpidemicContext): number {
  const { asked } = context;
  if (!isBlind(context)) return asked === "knowing" ? 1 : 0;
  return (asked === "nobody" ? 0 : 1) + (modeIn(context) === "pull" ? 0 : fanOutIn(context));
}

/**
 * Returns the member's counts after a turn. With feedback, a useful contact resets the count. A contact that gets no
 * reply doesn't count, because its outcome is unknown.
 */
export function countTurn(context: EpidemicContext): Partial<EpidemicContext> {
  const { contacts, informedPeer, asked } = context;
  const useful = asked === "lacking" || informedPeer;
  return {
    contacts: useful && !isBlind(context) ? 0 : contacts + contactsAtTurn(context),
    informedPeer: false,
    asked: "nobody",
  };
}
