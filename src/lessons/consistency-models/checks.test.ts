/** Tests that the checks and metrics claim no more than they know, and that clients are served. */
import { expect, test } from "vitest";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("a read that can't be traced to one write suspends the claim", () => {
  const script =
    "set workload off; at 1s client c1 write x A; at 2s client c2 write x A; at 3s client c3 read x";
  const run = play(scenario, script, 4);
  for (const id of ["sequential", "causal"])
    expect(resultOf(run, id).reason).toContain("written more than once");
});

test.each([
  ["at 2s crash n3", "n3 is down"],
  ["rule total-order off", "is off"],
])("the bounds are withheld after “%s”", (script, reason) => {
  expect(metricValueOf(play(scenario, script, 3), "bound")).toMatchObject({
    value: null,
    note: expect.stringContaining(reason) as string,
  });
});

test.each([
  ["strong", "not-checked"],
  ["causal", "holds"],
])("progress of the %s store when n2 is cut off from the sequencer", (store, verdict) => {
  const run = play(scenario, `set store ${store}; set servers 4; cut n1-n2`, 8);
  expect(resultOf(run, "clients-served").verdict).toBe(verdict);
});

test("every stale read is counted, however far behind its replica is", () => {
  const writes = Array.from(
    { length: 50 },
    (_, i) => `at ${3_000 + 100 * i}ms client c1 write x v${i}`,
  );
  const reads = Array.from({ length: 50 }, (_, i) => `at ${9_000 + 100 * i}ms client c3 read x`);
  const start =
    "set store eventual; set workload off; at 1s client c1 write x old; at 2s partition n1 c1 | n2 c2 n3 c3";
  expect(
    metricValueOf(play(scenario, [start, ...writes, ...reads].join("; "), 15), "stale").value,
  ).toBe(50);
});

test.each(["slowest-read", "slowest-write"])("%s includes the requests that timed out", (id) => {
  const run = play(scenario, "at 5s latency all 900ms", 40);
  expect(metricValueOf(run, id).value).toBeGreaterThan(450);
});
