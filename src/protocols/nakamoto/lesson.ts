/** What the settings of a lesson mean, and what may be promised under them. */
import { MILLISECOND, parseDuration, ruleOn, numberOf, type Micros, type Settings } from "#sdk";
import { effectiveShare, forkProbability, rosenfeldProbability } from "./probabilities.ts";

/** Off: a peer stays on the branch that it saw first, whatever others have. */
export const LONGEST_CHAIN = "longest-chain";
/** Off: the shop hands over its goods for a payment that stands in no block yet. */
export const CONFIRMATIONS = "confirmations";

/** A promise of chance is given where it fails less often than once in so many attacks. */
export const ONCE_IN = 10_000;

/** Nothing is promised of what is buried less deep. */
const LEAST_DEPTH = 8;

/** Returns how many hops a block needs at most to go around the ring of honest miners. */
function hopsIn({ parameters }: Settings): number {
  return Math.floor(numberOf(parameters["miners"] ?? "5") / 2);
}

/** The attacker's share of all hash power, 0 to 1. */
export function shareIn({ parameters }: Settings): number {
  return numberOf(parameters["share"] ?? "0%");
}

/** The mean time between two blocks of anybody. */
export function intervalIn({ parameters }: Settings): Micros {
  return parseDuration(parameters["interval"] ?? "")!;
}

/** How long a block takes from a peer to its neighbour, on the mean. */
export function delayIn({ parameters }: Settings): Micros {
  return parseDuration(parameters["delay"] ?? "") ?? 50 * MILLISECOND;
}

/** The confirmations that the shop is told to wait for. */
export function depthIn({ parameters }: Settings): number {
  return numberOf(parameters["confirmations"]);
}

/** Those that it does wait for. */
export function awaitedIn(settings: Settings): number {
  return ruleOn(settings, CONFIRMATIONS) ? depthIn(settings) : 0;
}

export function followsMostWork(settings: Settings): boolean {
  return ruleOn(settings, LONGEST_CHAIN);
}

/**
 * The probability that what is buried as deep as promised is let go, from above: by an attack, with every honest fork counted as a loss,
 * or by a fork that nobody wanted, which at each height needs another block within a delay of the first.
 */
export function riskIn(settings: Settings): number {
  const [interval, delay] = [intervalIn(settings), hopsIn(settings) * delayIn(settings)];
  const share = effectiveShare(shareIn(settings), interval, delay);
  const depth = depthIn(settings);
  return rosenfeldProbability(share, depth) + forkProbability(interval, delay, depth);
}

/** Whether bad luck alone is too rare to count on, and luck that a hand gives out (`fire`) a few times does not reach so deep. */
export function isDeepEnough(settings: Settings): boolean {
  return depthIn(settings) >= LEAST_DEPTH && riskIn(settings) * ONCE_IN <= 1;
}

/** Blocks that come sooner than one neighbour hears of the last are no chain. */
export function validateTimes(settings: Settings): string | null {
  const interval = intervalIn(settings);
  const delay = delayIn(settings);
  return delay < interval
    ? null
    : `a block every ${settings.parameters["interval"]} and ${settings.parameters["delay"]} to the next neighbour make no chain: choose a longer interval, or a shorter delay`;
}
