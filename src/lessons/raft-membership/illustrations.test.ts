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

test("a committed booking isn’t counted again after its holders crash", () => {
  expect(factsAt("8-toy", 1.1).councils).toMatchObject([
    { subject: "can answer", backers: ["n3"] },
  ]);
  expect(factsAt("8-toy", 0.9).councils).toMatchObject([{ subject: "stored Rome" }]);
});

test("a dead voter keeps its seat", () => {
  expect(factsAt("4-a-dead-server", 5.1).councils).toMatchObject([
    { voters: ["n1", "n2", "n3", "n4"], backers: ["n1", "n3"] },
  ]);
});

test("a leader’s outline keeps its color when another leader comes or goes", () => {
  const outlinesAt = (seconds: number) =>
    figureOf(play(scenario, "7-two-changes-of-one-list.txt", seconds), "majorities");
  const d = { label: expect.stringContaining("n4"), tone: "write" };
  const a = { label: expect.stringContaining("n1"), tone: "read" };
  expect([5.045, 5.88, 7.41].map(outlinesAt)).toMatchObject([
    { outlines: [d, a] },
    { outlines: [a] },
    { outlines: [a, d] },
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
        ["n1", "n2", "n3"],
        ["n1", "n2", "n3", "n4", "n5"],
      ],
    },
  });
});

test("each server names the change that its list made", () => {
  const { members } = factsAt("7-two-changes-of-one-list", 5.88);
  expect(members.map(({ change }) => change)).toEqual([
    "remove n4",
    "remove n4",
    null,
    "add n5",
    "add n5",
  ]);
});

test("a server counts as removed only once the change is committed", () => {
  expect(factsAt("6-the-leader-leaves", 4.07).members[2]!.isRemoved).toBe(false);
  const { members, clients } = factsAt("6-the-leader-leaves", 4.17);
  expect(members.map(({ isRemoved }) => isRemoved)).toEqual([false, false, true, false, false]);
  expect(clients[1]!.says).toBe("Removed n3");
});

test("a departing leader’s only backer is marked before the count is shown", () => {
  expect(figureOf(play(scenario, "6-the-leader-leaves.txt", 4.07), "marked")).toMatchObject({
    facts: { isCounted: false, marksBackers: true, councils: [{ backers: ["n1"] }] },
  });
});

test("the new leader refuses the change only with the fix", () => {
  expect(factsAt("7-with-the-rule", 5.7).members[0]!.isRefusing).toBe(true);
  expect(factsAt("7-two-changes-of-one-list", 5.7).members[0]!.isRefusing).toBe(false);
});

test.each([
  [4.15, "joint"],
  [4.19, "stored"],
])("at %d s, joint consensus is in the phase “%s”", (seconds, phase) => {
  expect(figureOf(play(scenario, "5-both-majorities.txt", seconds), "phases")).toMatchObject({
    facts: { phase },
  });
});

test("a partition blocks a leader, but a slow link doesn’t", () => {
  expect(factsAt("2-one-at-a-time", 4.15).councils[0]!.isBlocked).toBe(true);
  expect(factsAt("5-both-majorities", 4.15).councils[0]!.isBlocked).toBe(false);
});

test.each([
  ["1-two-at-once", 3.99, "Each server has a list of the voters"],
  ["1-two-at-once", 5.19, "The lists of voters differ by 2 servers"],
  ["2-one-at-a-time", 4.16, "The lists of voters differ by 1 server"],
])("the title of %s at %d s compares the lists", (run, seconds, title) => {
  expect(figureOf(play(scenario, `${run}.txt`, seconds), "lists")).toMatchObject({ title });
});

test("the first scene doesn’t mention the no-op", () => {
  expect(factsAt("1-two-at-once", 6.9).councils).toMatchObject([{ subject: "follow n2" }]);
});
