import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/consensus-impossibility/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Mountain } from "../../../../protocols/consensus-impossibility/mountain.ts";
import { endingOf, isDelayed, stageOf } from "./remarks.ts";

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

const mountainAt = (run: string, seconds: number, id: string) =>
  (figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration<Mountain>).facts;

test("a plan delays a link in only one direction", () => {
  const { links } = mountainAt("2-slow", 1.05, "your-mountain");
  expect([isDelayed(links, "n1", "n2"), isDelayed(links, "n2", "n1")]).toEqual([true, false]);
});

test("only the narrow picture’s label says who is missing", () => {
  const facts = mountainAt("3-hostile", 1.11, "mountain");
  expect(stageOf(facts.hikers, facts, true)).toBe("Round 1: vote");
  expect(stageOf(facts.hikers, facts, false)).toBe("Round 1: waiting for n1");
});
