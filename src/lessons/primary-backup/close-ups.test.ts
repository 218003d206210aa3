import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("the wedding photo is lost once its only copy is erased", () => {
  expect(figureOf(play(scenario, "2-done-and-lost.txt", 4.6), "uploads")).toMatchObject({
    rows: [{ cards: [{ stamp: "3 copies" }, { stamp: "lost" }] }],
  });
});

test("each mode waits for one more copy", () => {
  expect(figureOf(play(scenario, "3-what-it-costs.txt", 3.4), "costs")).toMatchObject({
    rows: [{ cards: [{ stamp: "1 copy" }, { stamp: "2 copies" }, { stamp: "3 copies" }] }],
  });
});

test("the promotion stays the current step until a client is served", () => {
  expect(figureOf(play(scenario, "4-failover.txt", 3.51), "steps")).toMatchObject({
    rows: [{ cards: [{}, {}, { state: "current" }, { state: "idle" }] }],
  });
});

test("a failover promotes the longest log and then serves Bob", () => {
  expect(figureOf(play(scenario, "4-failover.txt", 3.8), "steps")).toMatchObject({
    rows: [{ cards: [{}, {}, { value: "n2" }, { value: "c2" }] }],
  });
});

test("only an asynchronous write is acknowledged with one copy", () => {
  const atRisk = (run: string) => figureOf(play(scenario, run, 2.6), "risk");
  expect(atRisk("3-toy-semi.txt")).toHaveProperty("bars.1.value", 0);
  expect(atRisk("3-toy-async.txt")).not.toHaveProperty("bars.1.value", 0);
});

test("the plug is out before a backup is promoted", () => {
  expect(figureOf(play(scenario, "4-failover.txt", 3.03), "plug")).toMatchObject({
    rows: [{ cards: [{ value: "off" }, { value: "?" }] }],
  });
});
