import { expect, test } from "vitest";
import { hasWrongLeader, isElecting, isOutdated } from "./members.ts";

test.each([
  ["follower candidate down", true],
  ["follower waiting down", false],
  ["candidate leader", false],
])("an election is under way only with a candidate and no leader: %s", (states, expected) => {
  expect(isElecting(states.split(" ").map((state) => ({ state })))).toBe(expected);
});

const membersIn = (states: string, leader: string | null = null) =>
  states.split(" ").map((state, i) => ({ id: `n${i + 1}`, rank: i + 1, state, leader }));

test.each([
  ["leader relaying", true],
  ["leader down", false],
  ["relaying leader", false],
  ["leader leader", false],
])("a lone leader is wrong only if a running node outranks it: %s", (states, expected) => {
  expect(hasWrongLeader(membersIn(states))).toBe(expected);
});

test.each([
  ["arrived", "n2 leads", true],
  ["arrived", "n3 leads", false],
  ["flying", "n2 leads", false],
  ["arrived", "OK", false],
] as const)("only an overruled announcement is outdated: %s, %s", (fate, label, expected) => {
  const members = membersIn("follower leader leader", "n3");
  expect(isOutdated({ fate, label, to: "n1" }, members)).toBe(expected);
});
