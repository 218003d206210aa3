/** Tests that the checks and metrics claim no more than they know, under faults and with unlisted parameter values. */
import { expect, test } from "vitest";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

const SALE = "set pages 0; set orders 11; set threads unlimited; rule newest-first off";

test("the pool and the bulkhead take any size", () => {
  const run = play(
    scenario,
    "set threads 13; set bulkhead-size 7; set pages 4.5; set orders 0; set recs slow",
    6,
  );
  expect(run.world.node("shop").calls).toHaveLength(7);
});

test.each([
  ["set bulkhead-size 8; set recs slow", "leaves none"],
  [
    "set threads 7; set bulkhead-size 6; set recs slow; at 4s set bulkhead-size 2; at 4s set threads 5",
    "before the bulkhead changed",
  ],
])("crowded-out orders are reported, but not blamed on the bulkhead: %s", (script, reason) => {
  expect(resultOf(play(scenario, script, 7), "checkout-survives")).toMatchObject({
    verdict: "violated",
    guaranteed: false,
    expert: expect.stringContaining(reason),
  });
});

test.each([
  ["at 1s crash recs", undefined],
  ["set pages 0; set orders 20; set threads unlimited", undefined],
  [
    "set pages 0; set orders 30; set threads unlimited; set limit 200; rule newest-first off",
    "pay is overloaded",
  ],
  ["rule bulkhead off; set recs slow", "the shop is overloaded"],
])("progress is suspended only by an overload that starves customers: %s", (script, reason) => {
  expect(resultOf(play(scenario, script, 6), "clients-served")).toMatchObject(
    reason ? { reason: expect.stringContaining(reason) } : { verdict: "holds" },
  );
});

test("goodput isn't claimed, and completed orders fall to zero, while pay is down", () => {
  expect(resultOf(play(scenario, "at 5s crash pay", 6), "checkout-goodput").reason).toBe(
    "pay is down",
  );
  expect(metricValueOf(play(scenario, "at 10s crash pay", 22), "paid").value).toBe(0);
});

test.each([
  ["at 1s loss all 10%; at 2s loss all 0%", "loses 10%"],
  ["at 10s set orders 12", "changed at"],
  ["set limit 0", "fail the inventory check"],
])("the computed goodput is left out after: %s", (line, note) => {
  expect(figureOf(play(scenario, `${SALE}; ${line}`, 20), "goodput")).toMatchObject({
    rows: [{}],
    note: expect.stringContaining(note),
  });
});

test("the computed goodput is right for a short timeout", () => {
  const run = play(scenario, `${SALE}; set timeout 240ms; set limit 4`, 60);
  const table = JSON.stringify(figureOf(run, "goodput"));
  const [measured, computed] = [...table.matchAll(/(\d+)%/g)].map((match) => Number(match[1]));
  expect(Math.abs(measured! - computed!)).toBeLessThan(8);
});

test.each(["pause pay", "cut shop-pay"])("“%s” counts as downtime", (fault) => {
  const run = play(scenario, `set orders 0; set pages 0; at 5s ${fault}`, 10);
  expect(figureOf(run, "availability")).toHaveProperty("rows.0.cards.0.tokens.0.text", "50.00%");
});

test("the lab’s alarm tells a hard dependency from a soft one", () => {
  const { metric, atLeast } = lab.alarms![0]!;
  const valueAfter = (script: string) => metricValueOf(play(scenario, script, 2), metric).value;
  expect(valueAfter("at 1s crash pay")).toBeGreaterThanOrEqual(atLeast);
  expect(valueAfter("at 1s crash recs")).toBeLessThan(atLeast);
});
