/** Tests that the checks and metrics claim no more than they know, and that clients are served. */
import { expect, test } from "vitest";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("a read counts as going back even if other operations come in between", () => {
  const script = [
    "set workload off; set spreading 300; rule monotonic-reads off; cut n1-n2; cut n1-n3",
    "at 1s client c1 write day new via n1; at 2s client c2 read day via n1",
    "at 3s client c2 read cake via n1; at 4s client c2 read day via n2; at 5s client c2 read day via n2",
  ];
  expect(metricValueOf(play(scenario, script.join("; "), 6), "backwards").value).toBe(2);
});

test.each([
  ["set spreading 60", 67],
  ["set spreading 1", null],
  ["set spreading 60; at 1s crash n1; at 4s restart n1", null],
])("after “%s”, the formula shows %s", (script, value) => {
  expect(metricValueOf(play(scenario, script, 6), "expected").value).toBe(value);
});

test("clients find the last server of five", () => {
  const run = play(scenario, "set servers 5; crash n1; crash n2; crash n3; crash n4", 60);
  expect(resultOf(run, "clients-served").expert).toContain("No client has gone unserved");
});

test("a session whose only copy is down is excused, with that reason", () => {
  const script =
    "set workload off; set spreading 300; at 200ms client c1 write day A via n1; at 500ms crash n1";
  expect(resultOf(play(scenario, script, 2), "clients-served").reason).toContain(
    "its session has seen",
  );
});

test.each([
  ["", 3, 1],
  ["", 7, 0],
  ["rule monotonic-reads off;", 3, 0],
  ["crash n3;", 3, 0],
])("after “%s”, missing a friend’s write is excused at %d s: %d", (setup, seconds, value) => {
  const script = `${setup} set workload off; set spreading 300; at 1s client c1 write day Sun via n1; at 2s client c2 read day via n2`;
  expect(metricValueOf(play(scenario, script, seconds), "allowed-stale").value).toBe(value);
});
