/** Tests that the checks, metrics, and formulas claim no more than they know. */
import { expect, test } from "vitest";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("while the service is down, nothing is claimed about waiting, and the longest wait grows", () => {
  const run = play(scenario, "at 5s crash lock", 40);
  for (const id of ["bounded-wait", "clients-served"])
    expect(resultOf(run, id)).toMatchObject({ verdict: "not-checked", reason: "lock is down" });
  expect(metricValueOf(run, "wait").value).toBeGreaterThan(30_000);
});

test("a wiped storage loses its updates", () => {
  const run = play(scenario, "at 10s crash storage; at 11s restart storage wiped", 11.1);
  expect(resultOf(run, "lost-update").verdict).toBe("unknown");
  expect(metricValueOf(run, "lost").value).toBeGreaterThan(0);
});

test("a client that never hears its grants delays the others, but doesn't starve them", () => {
  const run = play(scenario, "at 1s cut lock>carol", 40);
  expect(resultOf(run, "clients-served").nodes).toEqual(["carol"]);
});
