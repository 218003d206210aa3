import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const valueAt = (script: string, seconds: number, id: string) =>
  metricValueOf(play(scenario, script, seconds), id).value;

test("a chunk is out of reach only if no path of uploaders leads to a copy", () => {
  expect(valueAt("at 4s crash server", 6, "unreachable")).toBeGreaterThan(0);
  expect(valueAt("at 4s partition p1 p2 | server p3 p4", 6, "unreachable")).toBeGreaterThan(0);
  expect(valueAt("at 4s cut server-p1", 6, "unreachable")).toBe(0);
  expect(valueAt("set sharing off; at 4s cut server-p1", 6, "unreachable")).toBeGreaterThan(0);
});
