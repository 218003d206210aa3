/** What a proposer knows, what of it is on its disk, and the pure functions that move it. */
import {
  between,
  nextBallot,
  ruleOn,
  type Boot,
  type Micros,
  type NodeId,
  type RandomValue,
} from "#sdk";
import { highestOf } from "./ballots.ts";
import type { Ballot, Promised, Proposal } from "./messages.ts";

/** A proposer's parameters. Times are local µs. */
export interface ProposerConfig {
  /** The value that it would like to see chosen. */
  readonly value: string;
  /** How long after its start it begins its first round. */
  readonly beginLow: Micros;
  readonly beginHigh: Micros;
  /** How long it waits for a majority in either phase. */
  readonly phaseTimeout: Micros;
  /** After its first failure it waits up to so long before it tries again; after each further one up to twice as long. */
  readonly backoff: Micros;
  /** And never longer than this. */
  readonly longestBackoff: Micros;
  /** How long after a round that came through it proposes again, and finds out anew what is chosen. */
  readonly again: Micros;
}

export interface Vote {
  readonly from: NodeId;
  readonly accepted: Proposal | null;
}

export interface ProposerContext {
  readonly id: NodeId;
  readonly acceptors: readonly NodeId[];
  /** Its place among the proposers, and how many they are: by these its numbers are its own. */
  readonly index: number;
  readonly count: number;
  readonly config: ProposerConfig;
  readonly rules: Readonly<Record<string, boolean>>;
  /** The number of its round, on disk; 0 before the first. */
  readonly number: Ballot;
  /** The highest number that it has heard of. */
  readonly heard: Ballot;
  /** Promises for its number. */
  readonly promises: readonly Vote[];
  /** What it has asked the acceptors to accept in this round. */
  readonly proposal: Proposal | null;
  /** Who has accepted that. */
  readonly acceptedBy: readonly NodeId[];
  /** Rounds that have failed since one came through. */
  readonly failures: number;
}

export function startProposer({ id, members, config, settings, disk }: Boot): ProposerContext {
  const proposers = members["proposer"] ?? [id];
  const number = (disk["number"] as Ballot | undefined) ?? 0;
  return {
    id,
    acceptors: members["acceptor"] ?? [],
    index: proposers.indexOf(id),
    count: proposers.length,
    config: config as ProposerConfig,
    rules: settings.rules,
    number,
    heard: number,
    promises: [],
    proposal: null,
    acceptedBy: [],
    failures: 0,
  };
}

/** A new round, under a number above all that it has used or heard of. */
export function beginRound(context: ProposerContext): Partial<ProposerContext> {
  const number = nextBallot(Math.max(context.number, context.heard), context.index, context.count);
  return { number, heard: number, promises: [], proposal: null, acceptedBy: [] };
}

export function takePromise(
  { promises }: ProposerContext,
  { from, accepted }: Pick<Promised, "accepted"> & { readonly from: NodeId },
): Partial<ProposerContext> {
  return promises.some((promise) => promise.from === from)
    ? {}
    : { promises: [...promises, { from, accepted }] };
}

/** The accepted proposal that binds it: the one with the highest number among its promises; null when it is free to choose. */
export function binding({ promises }: Pick<ProposerContext, "promises">): Proposal | null {
  return highestOf(promises.map(({ accepted }) => accepted));
}

/** What it asks to accept once a majority has promised. */
export function propose(context: ProposerContext): Partial<ProposerContext> {
  const { number, config } = context;
  const bound = ruleOn(context, "adopt-highest-accepted") ? binding(context) : null;
  return { proposal: { number, value: bound?.value ?? config.value } };
}

/** Its round has failed. */
export function fail(context: ProposerContext, promised: Ballot): Partial<ProposerContext> {
  return { heard: Math.max(context.heard, promised), failures: context.failures + 1 };
}

/** A random wait, within a bound that doubles with every failure. */
export function backoffTime({ config, failures }: ProposerContext, random: RandomValue): Micros {
  const { backoff, longestBackoff } = config;
  const bound = Math.min(longestBackoff, backoff * 2 ** Math.min(16, Math.max(0, failures - 1)));
  return between(random, 1, Math.max(1, bound));
}
