/** Tests that E3PC makes progress, and that the checks and metrics claim no more than they know. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const BOOKING = "set protocol E3PC; set workload off; latency all 100ms; at 1s client c1 book mon";

test("E3PC commits when the acknowledgments arrive after the coordinator's timeout", () => {
  const run = play(scenario, `${BOOKING}; at 1.25s latency all 250ms`, 2.2);
  expect(metricValueOf(run, "committed").value).toBe(3);
  run.seek(120 * SECOND);
  expect(resultOf(run, "ac5").verdict).toBe("holds");
});

test.each([
  [3, 250],
  [4, 450],
  [5, 2_000],
  [3, 30_000],
  [9, 700],
])("a bare majority of %i participants decides at a latency of %i ms", (count, ms) => {
  const majority = (count >> 1) + 1;
  const crashes = Array.from({ length: count - majority }, (_, i) => `at 1.45s crash p${i + 1}`);
  const faults = [`at 1.35s latency all ${ms}ms`, "at 1.35s crash tm", ...crashes].join("; ");
  const run = play(scenario, `set participants ${count}; ${BOOKING}; ${faults}`, 5 + ms / 50);
  expect(metricValueOf(run, "committed").value).toBe(majority);
});

test.each([100, 1_000])(
  "a participant that can't receive doesn't block the majority at %i ms",
  (ms) => {
    const faults = `at 1.25s crash tm; at 1.25s cut p2>p1; at 1.25s cut p3>p1; at 1.25s latency all ${ms}ms`;
    const run = play(scenario, `${BOOKING}; ${faults}`, 25);
    expect(metricValueOf(run, "aborted").value).toBe(2);
    expect(resultOf(run, "ac5").verdict).toBe("not-checked");
  },
);

test("a long partition doesn't slow the decision after it heals", () => {
  const faults = "at 1.25s crash tm; at 1.25s partition p1 | p2 | p3; at 100s heal";
  expect(metricValueOf(play(scenario, `${BOOKING}; ${faults}`, 104), "aborted").value).toBe(3);
});

test("a coordinator that returns to full speed decides its backlog in time", () => {
  const run = play(scenario, "at 1s slow tm 1s; at 21s slow tm 0ms", 35);
  expect(resultOf(run, "ac5").verdict).toBe("holds");
});

test.each([
  ["at 1.35s crash tm", "tm is down"],
  [
    "at 2s client c1 cancel mon; at 3s client c1 cancel mon; at 4s client c1 cancel mon; at 5s client c1 cancel mon",
    "was aborted",
  ],
])("the message formula doesn't apply after “%s”", (lines, reason) => {
  const figure = figureOf(play(scenario, `${BOOKING}; ${lines}`, 7), "cost");
  expect(figure).toMatchObject({ below: expect.not.stringContaining("Computed") });
  expect(figure).toMatchObject({ below: expect.stringContaining(reason) });
});
