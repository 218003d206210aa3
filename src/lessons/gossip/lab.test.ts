import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const valueAt = (script: string, seconds: number, id: string) =>
  metricValueOf(play(scenario, script, seconds), id).value;

test("nodes are left out only between the rumor’s death and anti-entropy", () => {
  expect(valueAt("7-you-are-ben.txt", 2, "left-out")).toBe(0);
  expect(valueAt("7-you-are-ben.txt", 9.9, "left-out")).toBe(1);
  expect(valueAt("7-you-are-ben.txt", 10.5, "left-out")).toBe(0);
});
