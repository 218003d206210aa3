/** Tests that the checks and metrics claim no more than they know, under faults and with unlisted parameter values. */
import { expect, test } from "vitest";
import { logEvent, resultAfter } from "../testing/feed.ts";
import { figureOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("the sampling rate takes any value", () => {
  const run = play(scenario, "set sampling 10%; rule sample-whole-traces off", 0.1);
  expect(figureOf(run, "sampling")).toHaveProperty("rows.0.cells.1.text", "41%");
});

test("a paused collector doesn't show old numbers as those of the last 10 s", () => {
  expect(figureOf(play(scenario, "at 3s pause ops", 4), "metrics")).toMatchObject({ rows: [] });
});

test("progress needs every service, but not the collector", () => {
  expect(resultOf(play(scenario, "crash ops", 3), "clients-served").verdict).toBe("holds");
  expect(resultOf(play(scenario, "crash db", 3), "clients-served").reason).toBe("db is down");
});

test("a span of an order that the check has discarded isn't reported as holding", () => {
  const run = play(scenario, "", 5);
  expect(resultOf(run, "one-trace").verdict).toBe("holds");
  const began = (node: string, order: number, trace: number) =>
    logEvent(node, "began-trace", { order, trace, sampled: true });
  const history = Array.from({ length: 70 }, (_, i) => began("web", i + 1, i + 1));
  const verdictAt = (order: number) =>
    resultAfter(run, "one-trace", [...history, began("db", order, 999)]).verdict;
  expect([6, 7].map(verdictAt)).toEqual(["not-checked", "violated"]);
});
