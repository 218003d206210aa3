import { expect, test } from "vitest";
import type { Bars } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("the shortest timer belongs to the next candidate", () => {
  const { bars } = figureOf(play(scenario, "1-heartbeats.txt", 5.4), "timers") as Bars;
  const running = bars.filter(({ state }) => state !== "idle");
  expect(running.toSorted((a, b) => a.value - b.value)[0]!.label).toBe("n5");
});
