/** Tests that the checks and metrics claim no more than they know, and that clients are served. */
import { expect, test } from "vitest";
import type { Figure } from "#sdk";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const CROSSING =
  "set workload off; set leaders 2; rule version-vectors off; at 1s client c1 write x Oslo; at 1s client c2 write x Rome; at 59s client c1 read x; at 59s client c2 read x";

test("replicas that differ on a lossy network aren't called eventually consistent", () => {
  const result = resultOf(play(scenario, `loss all 1%; ${CROSSING}`, 60), "eventual");
  expect(result.verdict).toBe("not-checked");
  expect(result.expert).toContain("The replicas still differ");
  expect(result.reason).toContain("loses 1%");
  expect(resultOf(play(scenario, CROSSING, 60), "eventual").verdict).toBe("violated");
});

test("convergence isn't claimed while background writes continue", () => {
  const run = play(scenario, "set workload off; set load on", 16);
  expect(resultOf(run, "eventual").verdict).toBe("not-checked");
});

test.each([
  ["set workload off; at 1s crash n3", "n3 is down"],
  ["set workload off; latency all 300ms", "whole number of write intervals"],
  ["set workload on", "the clients write too"],
])("the conflict formula is withheld after “%s”", (script, reason) => {
  const figure = figureOf(play(scenario, `set load on; ${script}`, 5), "conflicts");
  expect(figure).toMatchObject({ below: expect.stringContaining(reason) as string });
  expect(JSON.stringify(figure)).not.toContain("predicted");
});

test("a client reaches the last of three leaders before it gives up", () => {
  const run = play(scenario, "crash n1; crash n2", 25);
  expect(resultOf(run, "clients-served").verdict).toBe("holds");
});

test("conflicts grow with the square of the write rate", () => {
  const run = play(scenario, "set workload off; set load 4; set rows 20", 100);
  const { rows } = figureOf(run, "conflicts") as Extract<Figure, { type: "cards" }>;
  const { value, fields } = rows[0]!.cards[1]!;
  const [measured, computed] = [Number(value), Number(fields![0]!.text)];
  expect(computed).toBe(2.4);
  expect(measured).toBeCloseTo(2.4, 0);
});

test("eventual consistency is checked in a healthy run whose clients never stop writing", () => {
  expect(resultOf(play(scenario, "seed 1", 30), "eventual").verdict).toBe("holds");
  const run = play(scenario, "at 10s cut n1-n2", 30);
  expect(resultOf(run, "eventual").verdict).toBe("not-checked");
});

test.each([
  ["6-removal.txt", ["c1"]],
  ["6-merge.txt", []],
])("a merged read is marked as wrong only if it undoes a removal: %s", (script, clients) => {
  const run = play(scenario, script, 3);
  const remarks = run.events(1, run.trace.last).filter(({ type }) => type === "remark");
  expect(remarks.map(({ node }) => node)).toEqual(clients);
});

test("a write that last write wins discards is reported for a few seconds", () => {
  const discarded = (resolution: string, seconds: number) => {
    const script = `set workload off; set leaders 2; set resolution ${resolution}; at 1s client c1 write x Oslo; at 1.1s client c2 write x Rome`;
    return metricValueOf(play(scenario, script, seconds), "discarded").value;
  };
  expect([discarded("lww", 3), discarded("lww", 8), discarded("merge", 3)]).toEqual([2, 0, 0]);
});

test("a merged read isn’t marked as wrong if the removal hasn’t reached its leader", () => {
  const script = [
    "set workload off; set leaders 2; set resolution merge",
    "at 1s client c1 write x Oslo; at 1s client c2 write x Rome",
    "at 4s cut n1-n2; at 4s client c1 write x Lima; at 5s client c2 read x",
  ].join("; ");
  const run = play(scenario, script, 6);
  expect(run.events(1, run.trace.last).filter(({ type }) => type === "remark")).toEqual([]);
});
