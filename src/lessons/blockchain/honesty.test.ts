/** Tests that the checks, metrics, and formulas claim no more than they know. */
import { expect, test } from "vitest";
import { readPlots } from "../../sdk/view/read-metrics.ts";
import { logEvent, resultAfter } from "../testing/feed.ts";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const SPLIT = "at 1s partition mallory m1 m5 | m2 m3 m4 shop";
const prefix = (script: string, seconds: number) =>
  resultOf(play(scenario, script, seconds), "common-prefix");

test("a deep fork across a partition is a violation that wasn't guaranteed", () => {
  expect(prefix(SPLIT, 2).verdict).toBe("not-checked");
  expect(prefix(SPLIT, 30)).toMatchObject({ verdict: "violated", guaranteed: false });
  expect(prefix(`${SPLIT}; at 30s heal`, 45).verdict).toBe("holds");
});

test("nothing is guaranteed while honest hash power is missing", () => {
  expect(prefix("at 1s crash m1", 3).reason).toBe("m1 is down");
});

test.each([
  ["set share 33%; set confirmations 2", true],
  ["set miners 4; set share 2%; set confirmations 3", true],
  ["at 1s crash m1", false],
  [SPLIT, false],
  ["set delay 400ms", false],
  ["set share 51%", false],
])("the published odds appear only while they apply: %s", (script, applies) => {
  const { value, note } = metricValueOf(play(scenario, script, 2), "rosenfeld");
  expect([value !== null, note === undefined]).toEqual([applies, applies]);
});

test("the Poisson curve is withheld once a miner has been down", () => {
  const [gaps] = readPlots(scenario, play(scenario, "at 1s crash m1; at 2s restart m1", 3).world);
  expect(gaps!.note).toContain("m1 is down");
});

test("a reversal of a sale that the check has discarded isn't reported as holding", () => {
  const run = play(scenario, "seed 4; set share 51%; set confirmations 1", 30);
  expect(resultOf(run, "no-reversal").verdict).toBe("violated");
  const sales = Array.from({ length: 9 }, (_, i) =>
    logEvent("m1", "delivered", { coin: 100 + i, confirmations: 1 }),
  );
  // The sales are fed at another node, so that the check first sees the shop's chain in the last step.
  const events = [...sales, logEvent("shop", "reversed", {})];
  expect(resultAfter(run, "no-reversal", events).reason).toContain("discarded its sale");
});
