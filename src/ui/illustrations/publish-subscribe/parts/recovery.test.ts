import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/publish-subscribe/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Topic } from "../../../../protocols/publish-subscribe/topic.ts";
import { recoveryOf, wasRescued } from "./recovery.ts";

test.each([
  ["2-away.txt", 4.95, "topic", ["Bob", "Cam"]],
  ["4-crash.txt", 2.7, "steps", []],
  ["4-crash.txt", 6.2, "steps", ["Ann"]],
  ["4-commit-first.txt", 6.2, "steps", []],
  ["4-challenge.txt", 4, "steps", []],
])("in %s at %s s, the %s picture shows these rescues: %j", (run, seconds, id, names) => {
  const { facts } = figureOf(play(scenario, run, seconds), id) as Illustration<Topic>;
  expect(facts.orders.filter((one) => wasRescued(one, facts)).map(({ key }) => key)).toEqual(names);
});

test.each([
  [1.9, [undefined, undefined]],
  [4.95, ["bad", "good"]],
])("at %s s, the screen and the mailer are %j", (seconds, outcomes) => {
  const { facts } = figureOf(play(scenario, "2-away.txt", seconds), "topic") as Illustration<Topic>;
  expect(facts.readers.map((reader) => recoveryOf(facts, reader))).toEqual(outcomes);
});
