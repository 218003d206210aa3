/** Tests that the checks and metrics claim no more than they know, and that clients are served. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { readPlots } from "../../sdk/view/read-metrics.ts";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("the overlap of quorums isn't claimed while R + W ≤ N", () => {
  const [overlap, lastWrite] = play(scenario, "set r 1; set w 1", 2).world.results;
  for (const result of [overlap, lastWrite])
    expect(result).toMatchObject({
      verdict: "not-checked",
      reason: "R + W = 2 isn’t greater than N = 3",
    });
});

test("a fault suspends the read repair check, the staleness ratio, and the predictions", () => {
  const run = play(scenario, "at 10s crash n2", 11);
  expect(run.world.results[2]).toMatchObject({ verdict: "not-checked", reason: "n2 is down" });
  expect(metricValueOf(run, "missed").value).toBe(null);
  expect(metricValueOf(run, "by-chance").note).toContain("n2 is down");
  for (const { series } of readPlots(run.scenario, run.world))
    expect(series.map(({ kind }) => kind)).toEqual(["measured"]);
});

test("a client avoids a coordinator that finds no quorum", () => {
  const run = play(scenario, "cut n2>n1; cut n3>n1", 25);
  const failures = run
    .history()
    .filter(({ type, node }) => type === "return" && node === "c1")
    .map((event) => (event.type === "return" && event.data.outcome === "ok" ? "." : "F"))
    .join("");
  expect(failures).toContain("F");
  expect(failures).not.toMatch(/F\.{0,3}F/);
});

test("nine servers can keep seven copies", () => {
  const run = play(scenario, "set servers 9; set n 7; set r 4; set w 4", 4);
  expect(resultOf(run, "clients-served").verdict).toBe("holds");
});

test.each([1, 2, 3, 4, 5])("the lab's suggested cuts soon cause a stale read (seed %i)", (seed) => {
  const script = `seed ${seed}; set r 1; set w 1; at 5s cut n3-n1; at 5s cut n3-n2`;
  const staleReads = play(scenario, script, 13)
    .allEvents()
    .filter(
      (event) => event.type === "remark" && event.data.word === "stale" && event.time > 5 * SECOND,
    );
  expect(staleReads.length).toBeGreaterThan(0);
});
