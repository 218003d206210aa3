/** Tests that the checks and metrics claim no more than they know, and that clients are served. */
import { expect, test } from "vitest";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const WIPE = "set replicas 2; set workload off; at 0.1s crash n2; at 0.2s restart n2 wiped";

test("a wiped replica of the large table is restored by sending all of it", () => {
  const run = play(scenario, `set table 3000; set missed together; ${WIPE}`, 10);
  expect(figureOf(run, "traffic")).toMatchObject({
    rows: [{ cards: [{}, { value: "100.0%" }] }],
    below: expect.stringContaining("n2’s disk was wiped") as string,
  });
  expect(run.world.node("n2").disk["hasTable"]).toBe(true);
});

test.each([
  ["small", "n1", 16],
  ["small", "n2", 16],
  ["70001", "n1", 9_000_000],
  ["70001", "n2", 9_000_000],
])("table %s: every row counts as sent when %s starts the repair", (table, starter, rows) => {
  const script = `set table ${table}; set missed together; set repair hourly; ${WIPE}; at 1s fire ${starter} repair`;
  expect(metricValueOf(play(scenario, script, 4), "rows").value).toBe(rows);
});

test("the convergence check sees the large table", () => {
  const script = "set table 3000; set missed together; set repair hourly; set workload off";
  expect(resultOf(play(scenario, script, 14), "eventual").verdict).toBe("violated");
});

test("a client finds the last replica of six", () => {
  const crashes = [1, 2, 3, 4, 5].map((i) => `crash n${i}`).join("; ");
  expect(resultOf(play(scenario, `set replicas 6; ${crashes}`, 30), "clients-served").verdict).toBe(
    "holds",
  );
});

/** Returns the clients whose reads were marked as wrong. */
const wrongReaders = (script: string, seconds: number) => {
  const run = play(scenario, script, seconds);
  return run.events(1, run.trace.last).flatMap(({ type, node }) => (type === "remark" ? node : []));
};

test("stale, deleted, and corrupt values are marked as wrong, and correct ones aren't", () => {
  expect(wrongReaders("1-missed.txt", 4)).toEqual(["c2"]);
  expect(wrongReaders("5-forgotten.txt", 4)).toEqual(["c1"]);
  expect(wrongReaders("7-unchecked.txt", 3)).toEqual(["c2"]);
  expect(wrongReaders("5-tombstone.txt", 4)).toEqual([]);
  expect(wrongReaders("7-checked.txt", 3)).toEqual([]);
});
