import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/sharding/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Crowd, Hall } from "../../../../protocols/sharding/crowds.ts";
import { isBalanced, isJammed, pouredTogether } from "./loads.ts";

const factsAt = <Facts>(run: string, seconds: number, id: string) =>
  (figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration<Facts>).facts;

test.each([
  [0, false],
  [2.11, false],
  [12.11, true],
])("at %d s, the storm’s load is balanced: %s", (seconds, expected) => {
  expect(isBalanced(factsAt<Crowd>("2-hot-range", seconds, "crowd"))).toBe(expected);
});

test.each([
  ["7-ten-shards", 10.5, true],
  ["8-one-key", 8.5, false],
])("in %s at %d s, the hot key jams the cluster: %s", (run, seconds, expected) => {
  expect(isJammed(factsAt<Hall>(run, seconds, "hall"))).toBe(expected);
});

test("pouring fills one booth for each machine’s work", () => {
  const shards = [1, 0.5, 0.5, 0.5].map((load, i) => ({
    id: `s${i + 1}`,
    hasPanda: i === 0,
    load,
  }));
  const hall = { shards, busiest: { id: "s1", percent: 40, hot: 20 }, worth: 2.5 };
  expect(pouredTogether(hall)?.map(({ load }) => load)).toEqual([1, 1, 0.5, 0]);
});
