import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/clock-skew/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Street } from "../../../../protocols/hybrid-logical-clocks/street.ts";
import { fixerIn, isYetToLose, memoryToShow } from "./reactions.ts";

test.each([
  ["1-one-fast-clock", 2, null],
  ["3-go-on-from-there", 1.6, null],
  ["3-go-on-from-there", 2, "c2"],
  ["5-perfect-clocks", 3.2, null],
  ["6-passed-on", 2.1, "c1"],
])("in %s at %d s, the client who has fixed the typo is %s", (run, seconds, client) => {
  const { facts } = figureOf(
    play(scenario, `${run}.txt`, seconds),
    "street",
  ) as Illustration<Street>;
  expect(fixerIn({ facts, messages: [] })).toBe(client);
});

const factsAt = (run: string, seconds: number): Street =>
  (figureOf(play(scenario, `${run}.txt`, seconds), "street") as Illustration<Street>).facts;

test("Bob’s price is yet to lose only while a shop still shows it", () => {
  expect(isYetToLose("c2", factsAt("5-a-wrong-time-spreads", 2.62))).toBe(true);
  expect(isYetToLose("c1", factsAt("5-a-wrong-time-spreads", 2.62))).toBe(false);
  expect(isYetToLose("c2", factsAt("5-a-wrong-time-spreads", 3.2))).toBe(false);
});

test("a shop hides a remembered time that no price explains", () => {
  const facts = factsAt("3-go-on-from-there", 1.75);
  const shop = facts.shops[1]!;
  expect(memoryToShow(shop, facts)).toBe("4.1 s");
  expect(memoryToShow({ ...shop, memory: "5.3 s" }, facts)).toBeNull();
});
