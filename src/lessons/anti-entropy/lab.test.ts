import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const valueAt = (script: string, seconds: number, id: string) =>
  metricValueOf(play(scenario, script, seconds), id).value;

test("a missed write differs until a repair, and a write that is being forwarded doesn’t count", () => {
  expect(
    valueAt(
      "set repair hourly; set workload off; at 1s crash n2; at 1.1s client c1 write f Oslo; at 2s restart n2",
      10,
      "differing",
    ),
  ).toBe(1);
  expect(
    valueAt(
      "set workload off; at 1s crash n2; at 1.1s client c1 write f Oslo; at 2s restart n2",
      10,
      "differing",
    ),
  ).toBe(0);
  expect(
    valueAt(
      "set workload off; at 1s crash n2; at 1.1s client c1 write f Oslo; at 2s restart n2",
      1.24,
      "differing",
    ),
  ).toBe(0);
});
