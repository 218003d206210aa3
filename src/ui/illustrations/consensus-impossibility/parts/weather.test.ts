import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/consensus-impossibility/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Mountain } from "../../../../protocols/consensus-impossibility/mountain.ts";
import { weatherAfter, weatherOn } from "./weather.ts";

test.each([
  ["1-one-round", 1.11, "mountain", "calm"],
  ["1-one-round", 1.36, "mountain", "sunny"],
  ["1-one-round", 1.36, "lab-mountain", "calm"],
  ["1-one-round", 1.36, "calm-mountain", "stormy"],
  ["2-crashed", 2, "mountain", "calm"],
  ["4-bob-decides-early", 1.52, "mountain", "stormy"],
  ["4-everyone-waits", 3, "snowy-mountain", "stormy"],
  ["3-hostile", 5, "mountain", "stormy"],
  ["4-coins", 2.25, "mountain", "sunny"],
])("in %s at %s s, the weather on the %s is %s", (run, seconds, id, weather) => {
  const { facts } = figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration<Mountain>;
  expect(weatherOn(facts, seconds * 1e6)).toBe(weather);
});

test.each([
  [5, null, "calm"],
  [6, null, "stormy"],
  [6, 0, "sunny"],
] as const)("a strip in round %s with the decision %s is %s", (round, decision, weather) => {
  expect(weatherAfter({ hikers: [], round, decision })).toBe(weather);
});
