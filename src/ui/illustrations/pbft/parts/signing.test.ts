import { expect, test } from "vitest";
import { ask, CITIES, outcomeOf, type Round, type Signature } from "./signing.ts";

/** Returns every way in which the round can end. */
function endings(round: Round, signed: readonly Signature[] = []): string[] {
  const outcome = outcomeOf(round, signed);
  if (outcome) return [outcome];
  const all = round.banks
    .flatMap((bank) => CITIES.map((city) => ask(round, signed, { bank, city })))
    .filter((next) => next !== signed)
    .flatMap((next) => endings(round, next));
  return [...new Set(all)].toSorted();
}

test.each([
  ["ABC", "A", ["split", "stuck"]],
  ["ABCD", "A", ["stuck"]],
  ["ABCD", "AB", ["split", "stuck"]],
])("with the banks %s and the liars %s, the endings are %j", (banks, liars, expected) => {
  expect(endings({ banks: banks.split(""), liars: liars.split("") })).toEqual(expected);
});
