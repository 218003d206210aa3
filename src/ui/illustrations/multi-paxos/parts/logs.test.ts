import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/multi-paxos/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Airport } from "../../../../protocols/multi-paxos/airport.ts";
import { hasGapAt, hasJustFilledGap } from "./logs.ts";

test.each([
  [1.5, []],
  [2.5, ["n2"]],
  [4, []],
])("at %d s, the leaders that just filled a gap are %j", (seconds, expected) => {
  const figure = figureOf(play(scenario, "4-no-op.txt", seconds), "gaps") as Illustration<Airport>;
  expect(figure.facts.desks.filter(hasJustFilledGap).map(({ id }) => id)).toEqual(expected);
});

test.each([
  [1.2, []],
  [1.5, ["n2", "n3"]],
  [2.5, []],
])("at %d s, the logs with a gap at slot 1 are %j", (seconds, expected) => {
  const figure = figureOf(play(scenario, "4-no-op.txt", seconds), "gaps") as Illustration<Airport>;
  const blocked = figure.facts.desks.filter((desk) => hasGapAt(desk, 1));
  expect(blocked.map(({ id }) => id)).toEqual(expected);
});
