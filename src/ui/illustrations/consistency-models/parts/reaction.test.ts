import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Party } from "../../../../lessons/consistency-models/illustrations.ts";
import { scenario } from "../../../../lessons/consistency-models/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import { isSecondLook, isVanSettled, reactionOf, withWait } from "./reaction.ts";

test.each([
  ["sequential", "Read Pie\nin 0.10 s", "happy"],
  ["strong", "Read Pie\nin 0.54 s", "worried"],
])("Carol says how long she waited for the %s store's menu", (store, text, mood) => {
  const script = [
    `set store ${store}`,
    "set workload off",
    "latency all 50ms",
    "latency n1-n3 220ms",
    "at 1s client c2 write y Pie",
    "at 2s client c3 read y",
  ].join("; ");
  const { facts } = figureOf(play(scenario, script, 3), "party") as Illustration<Party>;
  const usual = reactionOf("c3", facts.requests, false);
  expect(withWait(usual, "c3", facts.requests)).toMatchObject({ text, mood });
});

test.each([
  ["one client found it taken", "2s", true],
  ["both found it free", "1.15s", false],
])("the van is settled only with one driver: %s", (_, start, isSettled) => {
  const script = [
    "set store eventual",
    "set workload off",
    "latency all 10ms",
    "latency n2-n3 300ms",
    "at 0.1s client c2 write bob No",
    "at 0.1s client c3 write carol No",
    "at 1s client c2 write bob Yes",
    "at 1.1s client c2 read carol",
    `at ${start} client c3 read bob`,
  ].join("; ");
  const { facts } = figureOf(play(scenario, script, 3), "party") as Illustration<Party>;
  expect(isVanSettled(facts.requests)).toBe(isSettled);
});

test.each([
  [1.45, false],
  [1.7, false],
  [1.85, true],
])("Carol corrects her stale read only once the second one returns: %s s", (time, expected) => {
  const { facts } = figureOf(play(scenario, "2-own-copy.txt", time), "pair") as Illustration<Party>;
  expect(isSecondLook(facts.requests)).toBe(expected);
});

test("no one gives in while the copies still disagree", () => {
  const { facts } = figureOf(
    play(scenario, "5-challenge.txt", 3.15),
    "party",
  ) as Illustration<Party>;
  expect(reactionOf("c1", facts.requests, false)).toMatchObject({ mood: "sad" });
});

test("Bob's cake names the day that he just read", () => {
  const { facts } = figureOf(play(scenario, "4-cake.txt", 1.7), "party") as Illustration<Party>;
  expect(reactionOf("c2", facts.requests, false)?.text).toBe("Read Sun.\nSaved Cake");
});
