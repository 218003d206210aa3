import { expect, test } from "vitest";
import { randomFrom, roundsOf } from "./rumor.ts";

test.each([1, 2, 3])("one ping per node and round informs everyone, with seed %d", (seed) => {
  const rounds = roundsOf(10, 5, randomFrom(seed));
  for (const { pings } of rounds.slice(1)) expect(pings).toHaveLength(9);
  expect(rounds.at(-1)!.informed.toSorted((a, b) => a - b)).toEqual([0, 1, 2, 3, 4, 6, 7, 8, 9]);
});

test("at first, only a node that pinged the crashed one knows", () => {
  const { pings, informed } = roundsOf(10, 5, randomFrom(7)).find(
    (round) => round.informed.length > 0,
  )!;
  expect(informed).toEqual(pings.filter(({ to }) => to === 5).map(({ from }) => from));
});
