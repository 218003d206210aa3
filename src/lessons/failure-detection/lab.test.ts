import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const valueAt = (script: string, seconds: number, id: string) =>
  metricValueOf(play(scenario, script, seconds), id).value;

test("a cut gets both of its ends wrongly suspected, but a crash is no false alarm", () => {
  expect(valueAt("at 2s cut n1-n2", 12, "live-suspects")).toBe(2);
  expect(valueAt("at 2s crash n1", 12, "live-suspects")).toBe(0);
});

test("a shorter timeout detects a crash sooner", () => {
  expect(valueAt("at 2s crash n1", 8, "detection")).toBeGreaterThan(2.5);
  expect(valueAt("set detector 1.5s; at 2s crash n1", 8, "detection")).toBeLessThan(1.7);
});
