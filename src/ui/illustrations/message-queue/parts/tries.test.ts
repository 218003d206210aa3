import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/message-queue/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Mailroom } from "../../../../protocols/message-queue/mailroom.ts";
import { failedTriesOf } from "./tries.ts";

test.each([
  ["6-poison", 3.9, 0],
  ["6-poison", 5, 1],
  ["6-poison", 9.6, 2],
  ["6-poison", 10.15, 3],
  ["8-with-dlq", 5, null],
])("in %s at %d s, the number of failed tries is %s", (run, seconds, count) => {
  const picture = figureOf(play(scenario, `${run}.txt`, seconds), "with-dlq");
  expect(failedTriesOf((picture as Illustration<Mailroom>).facts)).toBe(count);
});
