/** Tests that the checks and metrics claim no more than they know. */
import { expect, test } from "vitest";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("a coordinator that returns to full speed decides its backlog in time", () => {
  const run = play(scenario, "at 1s slow tm 1s; at 21s slow tm 0ms", 35);
  expect(run.world.results.filter(({ verdict }) => verdict !== "holds")).toEqual([]);
});

test("AC4 and AC5 aren't claimed while the participants are blocked", () => {
  const run = play(scenario, "set workload off; at 1s client c1 book mon; at 1.295s crash tm", 8);
  expect(resultOf(run, "ac4")).toMatchObject({ verdict: "not-checked", reason: "tm is down" });
  expect(resultOf(run, "ac5")).toMatchObject({
    verdict: "not-checked",
    expert: expect.stringContaining("p1 hasn’t decided T1"),
  });
});

test("with slow links, AC5 is still checked but progress isn't", () => {
  const run = play(scenario, "latency all 800ms", 12);
  expect(resultOf(run, "ac5").verdict).toBe("holds");
  expect(resultOf(run, "clients-served").reason).toMatch(/longer than/);
});

test("the cost of the last commit is stale while every booking aborts", () => {
  const run = play(scenario, "at 8s crash p3", 20);
  expect(metricValueOf(run, "messages-per-commit").stale).toBe(true);
});

test("nine participants take 4n messages, and the figure shows all their locks", () => {
  const run = play(scenario, "set participants 9; set workload off; at 1s client c1 book mon", 3);
  expect(metricValueOf(run, "messages-per-commit").value).toBe(36);
  expect(figureOf(run, "locks")).toMatchObject({
    lines: Array.from({ length: 9 }, () => ({ spans: [{ text: "Monday" }] })),
  });
});

test("any participant that exists can be the one that votes no", () => {
  const lines = "set unwilling p9; set workload off; at 1s client c1 book mon";
  const run = play(scenario, `set participants 9; ${lines}`, 3);
  expect(metricValueOf(run, "available").value).toBe(0);
  expect(() => play(scenario, `set participants 8; ${lines}`, 0)).toThrow("choose p1 to p8");
});

test("a wrong decision is noticed however many transactions ended while its process was down", () => {
  const script = [
    "set workload off; rule wait-when-prepared off; latency all 100ms",
    "at 1s client c1 book mon; at 1.25s crash p2; at 3s set workload busy",
    "at 129s cut tm-p2; at 130s restart p2",
  ];
  expect(resultOf(play(scenario, script.join("; "), 134), "ac1").expert).toContain("T1 was");
});

test("a reversed decision is noticed among nine participants", () => {
  const start =
    "set participants 9; rule log-before-decide off; latency all 100ms; set workload off";
  const bookings = Array.from(
    { length: 30 },
    (_, i) => `at ${i + 1}s client c1 ${i % 2 ? "cancel" : "book"} mon`,
  );
  const crash = "at 32s client c1 book mon; at 32.35s crash tm; at 32.7s restart tm";
  expect(resultOf(play(scenario, [start, ...bookings, crash].join("; "), 34), "ac2").verdict).toBe(
    "violated",
  );
});
