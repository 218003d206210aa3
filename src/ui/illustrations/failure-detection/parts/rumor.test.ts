import { expect, test } from "vitest";
import { gossipOf, randomFrom, roundsOf } from "./rumor.ts";

test.each([1, 2, 3])("one ping per node and round informs everyone, with seed %d", (seed) => {
  const rounds = roundsOf(10, 5, randomFrom(seed));
  for (const { hops } of rounds.slice(1)) expect(hops).toHaveLength(9);
  expect(rounds.at(-1)!.informed.toSorted((a, b) => a - b)).toEqual([0, 1, 2, 3, 4, 6, 7, 8, 9]);
});

test("at first, only a node that pinged the crashed one knows", () => {
  const { hops, informed } = roundsOf(10, 5, randomFrom(7)).find(
    (round) => round.informed.length > 0,
  )!;
  expect(informed).toEqual(hops.filter(({ to }) => to === 5).map(({ from }) => from));
});

test.each([roundsOf, gossipOf])("news always travels away from a node that has it", (play) => {
  const rounds = play(10, 5, randomFrom(7));
  expect(rounds.at(-1)!.informed).toHaveLength(9);
  for (const [i, { hops }] of rounds.entries())
    for (const { from, to } of hops.filter(({ isNews }) => isNews)) {
      expect([5, ...rounds[i - 1]!.informed]).toContain(from);
      expect(rounds[i - 1]!.informed).not.toContain(to);
    }
});
