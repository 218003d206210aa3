import fc from "fast-check";
import { drawAgain, fraction } from "../../sim/random.ts";

/** A whole number below `n`. */
export type Roll = (n: number) => number;

export function rollsOf(seed: number): Roll {
  let count = 0;
  return (n) => Math.floor(fraction(drawAgain(seed, ++count)) * n);
}

/**
 * A record whose fields all come from one drawn number. Drawing each field by itself costs more than judging the
 * history. A failing history still shrinks by leaving operations out.
 */
export function rolled<T>(make: (roll: Roll) => T): fc.Arbitrary<T> {
  return fc.noShrink(fc.noBias(fc.nat())).map((seed) => make(rollsOf(seed)));
}

/** Mostly ok. */
export function outcomeOf(roll: Roll) {
  return (["unknown", "fail"] as const)[roll(8)] ?? "ok";
}
