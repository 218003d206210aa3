import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import { scenario } from "../../../../lessons/two-generals/scenario.ts";
import type { Valley } from "../../../../protocols/two-generals/valley.ts";
import { fatesOf } from "./fates.ts";

test.each([
  ["3-two-confirmations", 1.15, null, ["arrived", null, null]],
  ["3-two-confirmations", 2.4, null, ["arrived", "arrived", "lost"]],
  // Bob can't see what became of his ack or of Alice's reply.
  ["3-two-confirmations", 2.4, "g2", ["arrived", null, null]],
  // A message isn't lost while one of its copies is on the road.
  ["4-spare-copies", 1.18, null, ["arrived", null]],
  ["4-spare-copies", 2.4, null, ["arrived", "arrived"]],
])("in %s at %d s, with %s deciding, the fates are %j", (run, seconds, deciding, fates) => {
  const picture = figureOf(play(scenario, `${run}.txt`, seconds), "valley");
  expect(fatesOf((picture as Illustration<Valley>).facts, deciding)).toEqual(fates);
});
