import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import { scenario } from "../../../../lessons/two-generals/scenario.ts";
import type { Valley } from "../../../../protocols/two-generals/valley.ts";
import { verdictOf, weatherOf } from "./verdict.ts";

test.each([
  ["1-one-confirmation", 2.6, "Lucky: no message was lost"],
  ["2-the-confirmation-is-lost", 2.6, "g2 attacks alone"],
  ["4-spare-copies", 2.6, "Saved by a spare, this time"],
  // Nothing is settled before dawn.
  ["4-spare-copies", 2.4, undefined],
])("in %s at %d s, the sign says %s", (run, seconds, text) => {
  const picture = figureOf(play(scenario, `${run}.txt`, seconds), "valley");
  expect(verdictOf((picture as Illustration<Valley>).facts)?.text).toBe(text);
});

test.each([
  [null, "night", "night"],
  [[], "calm", "calm"],
  [["g2"], "rain", "fireworks"],
  [["g1", "g2"], "fireworks", "rain"],
])("with attackers %j, the generals get %s and the enemy gets %s", (attackers, ours, theirs) => {
  expect([false, true].map((isEnemy) => weatherOf({ attackers }, isEnemy))).toEqual([ours, theirs]);
});
