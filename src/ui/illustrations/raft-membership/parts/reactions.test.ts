import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Assembly, Council } from "../../../../lessons/raft-membership/illustrations.ts";
import { scenario } from "../../../../lessons/raft-membership/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import { expressionOf, hasLostShow, hasOneWinner, isSplit } from "./reactions.ts";

const council = (owner: string, voters: string, backers: string): Council => ({
  owner,
  age: null,
  voters: voters.split(" "),
  subject: "voted",
  backers: backers.split(" "),
  isBlocked: false,
});

test("a cluster is split only if two leaders have majorities that share no voter", () => {
  const old = council("b", "a b c", "a b");
  expect(isSplit({ councils: [old, council("c", "a b c d e", "c d e")] })).toBe(true);
  expect(isSplit({ councils: [old, council("c", "a b c d e", "b c d")] })).toBe(false);
  expect(isSplit({ councils: [old, council("c", "a b c d e", "c d")] })).toBe(false);
  expect(isSplit({ councils: [old, council("b", "c d e", "c d")] })).toBe(false);
});

test.each([
  ["1-two-at-once.txt", 5.19, false],
  ["2-one-at-a-time.txt", 4.56, false],
  ["2-one-at-a-time.txt", 5.19, true],
])("in %s at %d s, whether only one of two leaders has a majority is %s", (run, time, expected) => {
  const { facts } = figureOf(play(scenario, run, time), "council") as Illustration<Assembly>;
  expect(hasOneWinner(facts)).toBe(expected);
});

const factsAt = (run: string, seconds: number) =>
  (figureOf(play(scenario, run, seconds), "council") as Illustration<Assembly>).facts;

test.each([5.5, 6.05])("at %d s, joint consensus doesn’t look like a split", (seconds) => {
  const facts = factsAt("9-joint.txt", seconds);
  expect(facts.councils).toHaveLength(3);
  expect(isSplit(facts)).toBe(false);
  expect(facts.members.map((one) => expressionOf(one, facts))).not.toContain("angry");
});

test.each([
  ["1-two-at-once.txt", ["n3"]],
  ["9-joint.txt", []],
])("in %s, the servers that erase a confirmed booking are %j", (run, expected) => {
  const facts = factsAt(run, 6.9);
  expect(facts.members.filter((one) => hasLostShow(one, facts)).map(({ id }) => id)).toEqual(
    expected,
  );
});

test("no server smiles after a confirmed booking is erased", () => {
  const facts = factsAt("1-two-at-once.txt", 6.9);
  expect(facts.members.map((one) => expressionOf(one, facts))).not.toContain("glad");
});
