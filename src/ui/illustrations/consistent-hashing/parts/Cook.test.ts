import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/consistent-hashing/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Kitchen } from "../../../../protocols/consistent-hashing/kitchen.ts";
import { opinionOf } from "./Cook.tsx";

test.each([
  ["7-you-run-the-ring", 9, false, "crack"],
  ["7-you-run-the-ring", 11, false, "It all fits"],
  ["8-you-are-a", 3.95, true, "made it"],
  ["8-a-deletes-early", 1.85, true, "Grandma"],
])("Alice reacts to %s at %f s (in the final: %s)", (run, seconds, isChallenge, words) => {
  const figure = figureOf(play(scenario, `${run}.txt`, seconds), "kitchen");
  expect(opinionOf((figure as Illustration<Kitchen>).facts, isChallenge)?.text).toContain(words);
});
