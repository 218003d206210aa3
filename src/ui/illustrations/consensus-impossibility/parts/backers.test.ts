import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/consensus-impossibility/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Mountain } from "../../../../protocols/consensus-impossibility/mountain.ts";
import { backersOf } from "./remarks.ts";

test.each([
  ["latency n1>n3 100ms", [3, 3, 3]],
  ["latency n1>n3 200ms", [2, 2]],
])("with “%s,” each hiker keeps the proposals that arrived in time", (delay, backers) => {
  const run = play(scenario, `set repeat off; set scheduler prompt; ${delay}`, 1.26);
  const { hikers } = (figureOf(run, "your-mountain") as Illustration<Mountain>).facts;
  expect(hikers.filter(({ hasArrived }) => hasArrived).map(backersOf)).toEqual(backers);
});
