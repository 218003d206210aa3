import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const valueAt = (script: string, seconds: number, id: string) =>
  metricValueOf(play(scenario, script, seconds), id).value;

test("a crash strands a job only if it hits the agent that was hired", () => {
  expect(valueAt("seed 1; at 4s crash a2", 6, "stranded")).toBe(1);
  expect(valueAt("seed 1; at 4s crash b2", 6, "stranded")).toBe(0);
});
