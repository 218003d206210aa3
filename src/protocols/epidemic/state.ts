/** What a member knows, and the pure functions that decide whom it tells and when it loses interest. */
import {
  between,
  drawAgain,
  happens,
  numberOf,
  type Boot,
  type Micros,
  type NodeId,
  type TypedEffectParams,
  type RandomValue,
  type Settings,
  type StepInput,
} from "#sdk";
import type { Compare, News, EpidemicMessage } from "./messages.ts";
import { Peers } from "./peers.ts";

/** The kind of node that gossips. */
export const MEMBER = "member";

/** Off: nobody compares; whom the rumour has missed stays without. */
export const ANTI_ENTROPY = "anti-entropy";
/** Off: what is heard is kept in memory only. */
export const STABLE_STORAGE = "stable-storage";

/** Who speaks first: those who know, those who might not, or both. */
export type Mode = "push" | "pull" | "push-pull";

/** How interest is lost: only by contacts that were in vain, or by any; after k of them, or by a coin at each. */
export type Losing = "feedback-counter" | "feedback-coin" | "blind-counter" | "blind-coin";

/** Times in local µs; the same for all members. */
export interface EpidemicConfig {
  readonly round: Micros;
  /** Members act at some moment within so long after a round's beginning. */
  readonly spread: Micros;
  /** Every so many rounds each member compares with one other. */
  readonly night: number;
  /** The member that has news first, and when. */
  readonly first: NodeId;
  readonly start: Micros;
  /** After how long a member has news of its own, unless a hand is quicker. */
  readonly own: Micros;
}

export interface EpidemicContext extends Settings {
  readonly id: NodeId;
  readonly peers: Peers;
  readonly config: EpidemicConfig;
  readonly news: News | null;
  /** The round in which it was heard; it is told from the next one on. */
  readonly since: number;
  /** Contacts that count towards the loss of interest; of those in vain, only such as came one after the other. */
  readonly vain: number;
  /** Whether somebody has learned the news from it since its last turn. */
  readonly taught: boolean;
  /** Whether members have asked since the last round, and whether all of them knew. */
  readonly asked: "nobody" | "knowing" | "lacking";
}

/** What a member keeps on disk. */
export interface EpidemicDisk {
  readonly news?: News;
}

export function initialContext({ id, members, disk, settings, config }: Boot): EpidemicContext {
  return {
    id,
    peers: new Peers(id, members[MEMBER] ?? []),
    config: config as EpidemicConfig,
    parameters: settings.parameters,
    rules: settings.rules,
    news: (disk as EpidemicDisk).news ?? null,
    since: -1,
    vain: 0,
    taught: false,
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

/** Interest is lost after k contacts, or with probability 1/k at each; null: never. */
export function limitIn({ parameters }: Parameters): number | null {
  const k = parameters["k"] ?? "never";
  return k === "never" ? null : numberOf(k);
}

export function losingIn({ parameters }: Parameters): Losing {
  return (parameters["losing"] ?? "feedback-counter") as Losing;
}

function isBlind(settings: Parameters): boolean {
  return losingIn(settings).startsWith("blind");
}

/** Whether a receiver of a rumour should say whether it knew. */
export function wantsFeedback(settings: Parameters): boolean {
  return limitIn(settings) !== null && !isBlind(settings) && modeIn(settings) !== "pull";
}

// ── Rounds ────────────────────────────────────────────────────────────────────────────────────────────────────

type Clock = Pick<StepInput, "monotonic">;

export function roundAt({ round }: EpidemicConfig, now: Micros): number {
  return Math.floor(now / round);
}

/** How long it is until the member's turn in such a round comes, or in the next one. */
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

/** How long it is until a member that tells nothing has something to do: at once where it asks, else when all compare. */
export function untilIdleTurn(context: EpidemicContext, random: RandomValue, clock: Clock): Micros {
  if (modeIn(context) !== "push") return untilNextRound(context, random, clock);
  const { config } = context;
  const night = (Math.floor(roundAt(config, clock.monotonic) / config.night) + 1) * config.night;
  return untilTurnIn(config, night, clock.monotonic, random);
}

/** Whether the member may tell what it knows: it has heard it in an earlier round. */
export function maySpread({ config, since }: EpidemicContext, now: Micros): boolean {
  return since < roundAt(config, now);
}

/** What a member sends in its turn of a round. `infective`: it finds its news interesting. */
export function turnOf(
  context: EpidemicContext,
  infective: boolean,
  { monotonic, random }: Clock & Pick<StepInput, "random">,
): TypedEffectParams<EpidemicMessage>["sendEach"] {
  const { config, rules, peers, news } = context;
  const mode = modeIn(context);
  const pushes = infective && mode !== "pull";
  const called = pushes || mode !== "push" ? peers.drawSome(random, fanOutIn(context)) : [];
  const message: EpidemicMessage = pushes ? { type: "Rumour", news: news! } : { type: "Ask", news };
  const sends = called.map((to): TypedEffectParams<EpidemicMessage>["send"] => ({ to, message }));
  if (rules[ANTI_ENTROPY] !== false && roundAt(config, monotonic) % config.night === 0) {
    const compare: Compare = { type: "Compare", news };
    sends.push({ to: peers.draw(drawAgain(random, 101)), message: compare });
  }
  return sends;
}

// ── News ──────────────────────────────────────────────────────────────────────────────────────────────────────

/** News that begins here. */
export function ownNews({ id, news }: EpidemicContext, now: Micros): News {
  return {
    at: news === null ? now : Math.max(now, news.at + 1),
    origin: id,
    number: (news?.number ?? 0) + 1,
  };
}

/** What is new to a member is interesting, until interest is lost. */
export function infect(
  { config }: EpidemicContext,
  news: News,
  now: Micros,
): Partial<EpidemicContext> {
  return { news, since: roundAt(config, now), vain: 0, taught: false, asked: "nobody" };
}

/** Of two updates that know nothing of each other, the second has another colour. */
export function toneOf({ number, origin }: News, first: NodeId): "candidate" | "leader" {
  return number === 1 && origin !== first ? "leader" : "candidate";
}

// ── Interest ──────────────────────────────────────────────────────────────────────────────────────────────────

/** Whether so many contacts that count, and as many before as were counted, end the interest. */
export function losesInterest(
  context: EpidemicContext,
  contacts: number,
  random: RandomValue,
): boolean {
  const k = limitIn(context);
  if (k === null || contacts === 0) return false;
  if (losingIn(context).endsWith("counter")) return context.vain + contacts >= k;
  for (let i = 0; i < contacts; i++) if (happens(drawAgain(random, 201 + i), 1 / k)) return true;
  return false;
}

/** The contacts of a turn, and of those who asked before it, that count towards the loss of interest. */
export function contactsAtTurn(context: EpidemicContext): number {
  const { asked } = context;
  if (!isBlind(context)) return asked === "knowing" ? 1 : 0;
  return (asked === "nobody" ? 0 : 1) + (modeIn(context) === "pull" ? 0 : fanOutIn(context));
}

/**
 * What is counted when a turn has come that is not the last. With feedback, counting begins anew where somebody has learned something
 * since the turn before. A contact that brings no answer counts as nothing: nobody knows what became of it.
 */
export function countTurn(context: EpidemicContext): Partial<EpidemicContext> {
  const { vain, taught, asked } = context;
  const useful = asked === "lacking" || taught;
  return {
    vain: useful && !isBlind(context) ? 0 : vain + contactsAtTurn(context),
    taught: false,
    asked: "nobody",
  };
}
