/** Tests that the checks and metrics claim no more than they know, under faults and with unlisted parameter values. */
import { expect, test } from "vitest";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("the formula takes any probability and any number of leaves", () => {
  const run = play(scenario, "set slow 2%; set servers 7; rule hedge off", 0.1);
  expect(figureOf(run, "latency")).toHaveProperty(
    "below",
    expect.stringContaining("formula: 13.2%"),
  );
});

test("a hedge that is too late to help leaves the probability at p", () => {
  const run = play(scenario, "set slow 10%; set fan-out 1; set hedge-after 900ms", 0.1);
  expect(figureOf(run, "latency")).toHaveProperty(
    "below",
    expect.stringMatching(/^Over 1 s: no searches yet \(formula: 10%/),
  );
});

test.each([
  ["loss all 10%", "loses 10%"],
  ["at 2s crash s2; at 3s restart s2", "s2 is down"],
  ["latency all 5ms", "less than"],
  ["set hedge-after 200ms", "hedge delay"],
])("a computed value is left out after: %s", (script, note) => {
  const figure = figureOf(play(scenario, script, 6), "latency");
  expect(figure).toHaveProperty(
    "below",
    expect.stringMatching(/Extra queries: ([\d.]+%|no searches yet)\./),
  );
  expect(figure).toHaveProperty("below", expect.stringContaining(note));
});

test("partial results aren't counted as complete, but they do count as progress", () => {
  const run = play(scenario, "crash s2; crash s3", 8);
  expect(metricValueOf(run, "complete").value).toBe(0);
  expect(resultOf(run, "clients-served").verdict).toBe("holds");
});

test("empty results don't count as progress", () => {
  const run = play(scenario, "set servers 2; crash s1; crash s2", 15);
  expect(resultOf(run, "clients-served").expert).toContain("hasn’t been served");
});

test("a deadline before the hedge delay is rejected", () => {
  expect(() => play(scenario, "set deadline-after 200ms", 1)).toThrow("must be shorter");
});

test("the merge marks the shard that was counted twice and the one that is missing", () => {
  const top = { tokens: ["91", "91", "90"].map((text) => ({ text })) };
  expect(figureOf(play(scenario, "8-counted-twice.txt", 1.5), "merge")).toMatchObject({
    rows: [{ cards: [{}, { stamp: "missing" }, { stamp: "twice" }, {}, top] }],
  });
});

test("with one leaf, only the bar for p99 is slow", () => {
  const figure = figureOf(play(scenario, "4-one-leaf.txt", 358.8), "latency");
  const slow = figure?.type === "bars" && figure.bars.filter((bar) => bar.severity === "bad");
  expect(slow).toMatchObject([{ label: "p99", text: "1.4 s" }]);
});

test("the timeline shows Alice's whole wait above the shards'", () => {
  expect(figureOf(play(scenario, "2-straggler.txt", 2.5), "timeline")).toMatchObject({
    from: 1_000_000,
    lines: [
      { spans: [{ text: "1.4 s", tone: "traitor" }] },
      {},
      { spans: [{ text: "1.2 s" }] },
      {},
      {},
    ],
  });
});

test("a hedge has its own bar, and its response ends the shard's bar", () => {
  expect(figureOf(play(scenario, "5-hedge.txt", 1.7), "timeline")).toMatchObject({
    lines: [
      {},
      {},
      { spans: [{ to: 1_550_000, text: "via hedge" }] },
      {},
      { spans: [{ from: 1_350_000, to: 1_550_000, text: "1 query" }] },
    ],
  });
});

test.each(["7-deadline", "7-no-deadline"])("the timeline of %s ends up 5 s long", (run) => {
  expect(figureOf(play(scenario, `${run}.txt`, 6.05), "timeline")).toMatchObject({
    from: 1_000_000,
    to: 6_000_000,
  });
});
