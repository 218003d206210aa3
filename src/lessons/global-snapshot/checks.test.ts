/** Tests the lesson’s diagram, and its checks and formula under faults. */
import { expect, test } from "vitest";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("sums aren’t checked while no snapshot can finish", () => {
  const script = "at 1s cut p>q; at 5s heal";
  expect(resultOf(play(scenario, script, 4), "conservation").reason).toContain("p can’t reach q");
  expect(resultOf(play(scenario, script, 6), "conservation").verdict).toBe("holds");
});

test.each([
  ["1-coins-vanish.txt", "The photos · 190 of 200 coins ✗", ["forward"]],
  ["2-coins-appear.txt", "Inconsistent cut · 210 of 200 coins ✗", ["backward"]],
  ["3-fifo.txt", "Consistent cut · 200 of 200 coins ✓", []],
  ["5-three-banks.txt", "Consistent cut · 300 of 300 coins ✓", ["forward"]],
])("the diagram of %s marks the payments that cross the cut", (script, title, crossings) => {
  const figure = figureOf(play(scenario, script, 2.1), "cut");
  if (figure?.type !== "spacetime") throw new Error("there is no diagram");
  expect(figure.title).toBe(title);
  expect(figure.messages.flatMap(({ crosses }) => crosses ?? [])).toEqual(crossings);
});

test("the diagram never shows an inconsistent cut with FIFO channels", () => {
  const run = play(scenario, "set workload 4; loss all 10%", 0);
  for (let time = 0; time < 20_000_000; time += 250_000) {
    run.seek(time);
    expect(JSON.stringify(figureOf(run, "cut"))).not.toContain("backward");
  }
});

test("the formula takes any number of banks and any rate", () => {
  const run = play(scenario, "set banks 9; set workload 0.5; latency all 500ms", 1);
  expect(metricValueOf(run, "computed").value).toBe(31);
});

test.each([
  ["loss all 10%", "loses 10%"],
  ["at 1s pause q; at 2s resume q", "q is paused"],
  ["at 1s fire q nextSnapshot", "q also started"],
])("the formula is left out after “%s”", (fault, reason) => {
  expect(metricValueOf(play(scenario, `latency all 500ms; ${fault}`, 3), "computed")).toMatchObject(
    {
      value: null,
      note: expect.stringContaining(reason),
    },
  );
});
