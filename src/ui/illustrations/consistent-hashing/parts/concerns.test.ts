import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/consistent-hashing/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Kitchen } from "../../../../protocols/consistent-hashing/kitchen.ts";
import { concerns } from "./concerns.ts";

test.each([
  ["s1", "s1 s5"],
  ["c1", "s1 s2 s3 s4 s5"],
  [null, "s1 s2 s3 s4 s5"],
])("during E’s join, a learner who plays %s sees the shelves of %s", (you, shelves) => {
  const run = play(scenario, "8-you-are-a.txt", 1.5);
  const { facts } = figureOf(run, "spare-e") as Illustration<Kitchen>;
  const ids = facts.servers.map(({ id }) => id);
  expect(ids.filter((id) => concerns(id, facts, you)).join(" ")).toBe(shelves);
});
