/** Tests that the checks and metrics claim no more than they know, under faults and with unlisted parameter values. */
import { expect, test } from "vitest";
import { figureOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("the sampling rate takes any value", () => {
  const run = play(scenario, "set sampling 10%; rule sample-whole-traces off", 0.1);
  expect(figureOf(run, "sampling")).toHaveProperty("rows.0.cells.1.text", "41 %");
});

test("a paused collector doesn't show old numbers as those of the last 10 s", () => {
  expect(figureOf(play(scenario, "at 3s pause ops", 4), "metrics")).toMatchObject({ rows: [] });
});

test("progress needs every service, but not the collector", () => {
  expect(resultOf(play(scenario, "crash ops", 3), "clients-served").verdict).toBe("holds");
  expect(resultOf(play(scenario, "crash db", 3), "clients-served").reason).toBe("db is down");
});
