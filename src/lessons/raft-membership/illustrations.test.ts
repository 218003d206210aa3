import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import type { Assembly } from "./illustrations.ts";
import { scenario } from "./scenario.ts";

const factsAt = (run: string, seconds: number) =>
  (figureOf(play(scenario, `${run}.txt`, seconds), "council") as Illustration<Assembly>).facts;

test("after a direct switch, two leaders have disjoint majorities", () => {
  expect(factsAt("1-two-at-once", 5.19).councils.map(({ backers }) => backers)).toEqual([
    ["n1", "n2"],
    ["n3", "n4", "n5"],
  ]);
});

test("a joint configuration is counted against both lists", () => {
  expect(factsAt("5-both-majorities", 4.15).councils).toMatchObject([
    { age: "old", backers: ["n3"] },
    { age: "new", backers: ["n3", "n4", "n5"] },
  ]);
});

test("a dead voter keeps its seat", () => {
  expect(factsAt("4-a-dead-server", 5.1).councils).toMatchObject([
    { voters: ["n1", "n2", "n3", "n4"], backers: ["n1", "n3"] },
  ]);
});

test("a leader’s outline keeps its color when another leader comes or goes", () => {
  const outlinesAt = (seconds: number) =>
    figureOf(play(scenario, "7-two-changes-of-one-list.txt", seconds), "majorities");
  const c = { label: expect.stringContaining("n3"), tone: "write" };
  const a = { label: expect.stringContaining("n1"), tone: "read" };
  expect([5.045, 5.88, 7.41].map(outlinesAt)).toMatchObject([
    { outlines: [c, a] },
    { outlines: [a] },
    { outlines: [a, c] },
  ]);
});

test("the servers keep their lists while all of them are down", () => {
  const crashes = [1, 2, 3, 4, 5].map((i) => `at 1s crash n${i}`).join("; ");
  const run = play(scenario, `set workload off; ${crashes}`, 2);
  const { members } = (figureOf(run, "council") as Illustration<Assembly>).facts;
  expect(members[0]!.lists).toEqual([["n1", "n2", "n3"]]);
});

test("two leaders fork the original list", () => {
  expect(figureOf(play(scenario, "7-two-changes-of-one-list.txt", 5.88), "fork")).toMatchObject({
    facts: {
      original: ["n1", "n2", "n3", "n4"],
      branches: [
        ["n1", "n2", "n4"],
        ["n1", "n2", "n3", "n4", "n5"],
      ],
    },
  });
});
