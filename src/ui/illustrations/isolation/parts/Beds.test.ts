import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/isolation/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Ward } from "../../../../protocols/isolation/ward.ts";
import { isFedByRetry, outcomeOf } from "./Beds.tsx";

test.each([
  ["1-lost-update", 1.3, undefined],
  ["1-lost-update", 2.2, "bad"],
  ["2-dirty-read", 2.4, "bad"],
  ["5-first-committer", 1.65, undefined],
  ["5-first-committer", 3, "good"],
  ["6-write-skew", 2.5, "bad"],
])("in %s at %s s, the database's outcome is %s", (run, seconds, outcome) => {
  const { facts } = figureOf(play(scenario, `${run}.txt`, seconds), "ward") as Illustration<Ward>;
  expect(outcomeOf(facts)).toBe(outcome);
});

test.each([
  ["1-lost-update", 2.9, false],
  ["2-read-committed", 2.4, false],
  ["9-admissions", 1.9, false],
  ["9-admissions", 2.9, true],
])("in %s at %s s, a retry has fed the latest patient: %s", (run, seconds, expected) => {
  const { facts } = figureOf(play(scenario, `${run}.txt`, seconds), "ward") as Illustration<Ward>;
  expect(isFedByRetry(facts)).toBe(expected);
});
