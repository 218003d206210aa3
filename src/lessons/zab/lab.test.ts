import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const valueAt = (seconds: number) =>
  metricValueOf(
    play(scenario, "seed 1; at 100ms fire n1 electionTimeout; at 4s crash n1", seconds),
    "leaders",
  ).value;

test("the lab notices that the leader is gone until another one is elected", () => {
  expect([3.9, 4.1, 14].map(valueAt)).toEqual([1, 0, 1]);
});
