import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/consensus-impossibility/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Mountain } from "../../../../protocols/consensus-impossibility/mountain.ts";
import { endingOf } from "./remarks.ts";

test.each([
  ["1-one-round", "rescued"],
  ["4-fallback-1", "lucky"],
  ["4-mirrored", null],
  ["4-coins", "coins"],
])("the ending of %s is %s", (run, ending) => {
  const picture = figureOf(play(scenario, `${run}.txt`, 2.25), "mountain");
  const { facts } = picture as Illustration<Mountain>;
  expect(endingOf(facts, facts.hikers)).toBe(ending);
});
