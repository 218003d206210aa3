import type { Micros } from "./time.ts";

/**
 * Stateless, seeded random numbers.
 *
 * A draw is a pure function of the seed, a stream (one per link or node), the time, and a salt. There is no generator
 * to advance, so adding a node or a draw doesn't change any other draw, and checkpoints have no generator state to
 * save. The mixing function is three rounds of MurmurHash3's 32-bit finalizer (Appleby 2011).
 */
export type Seed = number;

/** A uniformly distributed, unsigned 32-bit integer. */
export type RandomValue = number;

const GOLDEN = 0x9e3779b9;

/** MurmurHash3's finalizer: every input bit flips about half of the output bits. */
export function mix(value: number): number {
  let h = value | 0;
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return h ^ (h >>> 16);
}

/** Returns a 32-bit hash of a string (FNV-1a, then {@link mix}). Not cryptographic. */
export function fingerprint(text: string): number {
  let h = 0x811c9dc5;
  for (let i = 0, { length } = text; i < length; i++)
    h = Math.imul(h ^ text.charCodeAt(i), 0x01000193);
  return mix(h);
}

/** Returns the key of a named random stream. Give each link and node its own name. */
export function streamOf(seed: Seed, name: string): number {
  return mix(mix((seed >>> 0) ^ GOLDEN) ^ fingerprint(name) ^ mix((seed / 0x1_0000_0000) | 0));
}

/** Returns the stream's random value at a simulated time. `salt` distinguishes draws at the same time. */
export function drawAt(stream: number, time: Micros, salt: number): RandomValue {
  const high = (time / 0x1_0000_0000) | 0;
  return mix(mix(mix(stream ^ time) ^ salt) + high) >>> 0;
}

/** Derives the nth additional random value from `random`, so that a pure function can make several draws. */
export function drawAgain(random: RandomValue, n: number): RandomValue {
  return mix(mix(random ^ 0x51ed270b) + Math.imul(n + 1, GOLDEN)) >>> 0;
}

/** Maps a random value to a fraction in [0, 1). */
export function fraction(random: RandomValue): number {
  return random / 0x1_0000_0000;
}

/** Maps a random value to an integer from `low` to `high`, inclusive. */
export function between(random: RandomValue, low: number, high: number): number {
  return low + Math.floor(fraction(random) * (high - low + 1));
}

/** Returns true with the given probability, from 0 to 1. */
export function happens(random: RandomValue, probability: number): boolean {
  return fraction(random) < probability;
}

/** Picks an item uniformly at random. Throws a RangeError if the list is empty. */
export function pick<T>(random: RandomValue, items: readonly T[]): T {
  const item = items[between(random, 0, items.length - 1)];
  if (item === undefined) throw new RangeError("pick: the list is empty");
  return item;
}

/**
 * Samples the exponential distribution with mean 1, using von Neumann's comparison method (1951). It needs only
 * additions and comparisons, so all JavaScript engines give identical results, which `Math.log` doesn't guarantee.
 */
export function exponential(random: RandomValue): number {
  let draws = 0;
  for (let whole = 0; ; whole++) {
    const first = fraction(drawAgain(random, draws++));
    let previous = first;
    let length = 1;
    for (;;) {
      const next = fraction(drawAgain(random, draws++));
      if (next >= previous) break;
      previous = next;
      length++;
    }
    if (length % 2 === 1) return whole + first;
  }
}
