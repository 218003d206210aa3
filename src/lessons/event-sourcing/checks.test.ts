/** Tests that the checks and metrics claim no more than they know. */
import { expect, test } from "vitest";
import { figureOf, metricValueOf, play } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

const CRASH = "set traffic steady; set speed 3; at 2s crash view";
const OUTAGE = `${CRASH}; at 12s restart view`;
const rows = (...texts: readonly unknown[]) => texts.map((text) => ({ cells: [{ text }] }));

test("the computed time keeps the speed at which the projection caught up", () => {
  expect(figureOf(play(scenario, `${OUTAGE}; at 20s set speed 11`, 21), "lag")).toMatchObject({
    rows: rows("10 s", expect.anything(), "5 s"),
  });
});

test.each([
  `${OUTAGE} wiped`,
  `${OUTAGE}; at 13s set speed 2`,
  `${CRASH}; at 5s set workload off; at 12s restart view`,
  `${CRASH}; at 5s crash store; at 8s restart store; at 12s restart view`,
  `${CRASH}; at 5s latency all 20ms; at 12s restart view`,
])("the formula doesn't apply to “%s”", (lines) => {
  expect(figureOf(play(scenario, lines, 15), "lag")).toMatchObject({
    rows: rows("10 s", expect.anything(), "–"),
    note: expect.stringContaining("doesn’t apply"),
  });
});

test("a projection that is cut off from the queue hasn't caught up", () => {
  expect(figureOf(play(scenario, `${OUTAGE}; at 12.5s cut queue-view`, 20), "lag")).toMatchObject({
    rows: rows("10 s", "–", "–"),
  });
});

test.each([
  ["store", 0],
  ["queue", 2],
])("wiping the %s is noticed without any new event", (node, monitor) => {
  const run = play(
    scenario,
    `set workload off; at 1s crash ${node}; at 2s restart ${node} wiped`,
    3,
  );
  expect(run.world.results[monitor]!.verdict).toBe("unknown");
});

test.each([
  ["a read that misses an earlier write", "at 1.61s client c1 read", "c1", "stale"],
  ["a read after the projection caught up", "at 2.5s client c1 read", "c1", null],
  ["a read that overlaps a write", "at 1.35s client c2 read", "c2", null],
  [
    "a read from a projection that missed an event",
    "at 1s rule outbox off; at 1.45s crash app1; at 2s client c2 deposit 20; at 3.5s client c2 read",
    "c2",
    "wrong",
  ],
  [
    "a withdrawal that overdraws",
    "at 1s rule expected-version off; at 1.02s client c2 withdraw 60",
    "c2",
    "overdrawn",
  ],
])("%s gets the right remark", (_, lines, client, word) => {
  const script = `set workload off; latency all 100ms; at 1s client c1 withdraw 60; ${lines}`;
  expect(play(scenario, script, 4).world.node(client).annotation).toBe(word);
});

test.each([
  ["at 2s crash queue; at 4s restart queue", undefined],
  ["at 2s crash queue", "lag"],
  ["rule outbox off; at 2s crash queue; at 3s restart queue; at 8s rule outbox on", "error"],
])("after “%s”, the lab's alarm is %s", (script, expected) => {
  const run = play(scenario, `set traffic steady; ${script}`, 12);
  const alarm = lab.alarms!.find(
    ({ metric, atLeast }) => metricValueOf(run, metric).value! >= atLeast,
  );
  expect(alarm?.metric).toBe(expected);
});
