import { expect, test } from "vitest";
import { check } from "../check.ts";
import { readHistory } from "../../formats/read-history.ts";
import { sequentialLog } from "../../testing/logs.ts";
import { DEFAULT_BUDGET, type Budget } from "../../verdict.ts";
import { accessesOf } from "./accesses.ts";

/** Builds a history in which 20 processes take turns writing a value and reading it. */
function historyOf(writes: number, values: number) {
  const turns = Array.from({ length: writes }, (_, i) =>
    sequentialLog(`${i % 20} write ${i % values}`, `${i % 20} read ${i % values}`),
  );
  return readHistory(turns.join("")).history;
}

test.each([
  "causal",
  "causal-convergence",
  "causal-memory",
  "pram",
  "monotonic-writes",
  "writes-follow-reads",
] as const)("%s respects its memory limit and can be canceled", (consistency) => {
  const within = (limit: Partial<Budget>) =>
    check(historyOf(200, 200), { consistency, budget: { ...DEFAULT_BUDGET, ...limit } });
  let stopCalls = 0;
  expect(within({}).answer).toBe("yes");
  expect(within({ memory: 10_000 }).expert).toContain("The memory limit was reached");
  expect(within({ stop: () => ++stopCalls > 1 }).expert).toContain("The search budget ran out");
});

test("reads of one value share their candidates", () => {
  const reads = accessesOf(historyOf(100, 5)).list.filter(({ writes }) => !writes);
  expect(new Set(reads.map(({ candidates }) => candidates)).size).toBe(5);
});

test("accepts a linearizable history as causal, regardless of its length", () => {
  expect(check(historyOf(10_001, 5), { consistency: "causal" }).answer).toBe("yes");
});
