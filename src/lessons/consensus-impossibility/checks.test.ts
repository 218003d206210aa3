import { expect, test } from "vitest";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const COINS = "set scheduler hostile; set fallback coin";

test.each(["at 3s cut n1-n2; at 4s heal", "at 3s crash n1; at 4s restart n1", "rule adopt off"])(
  "the formula for the number of rounds is withdrawn after “%s”",
  (lines) => {
    const run = play(scenario, `${COINS}; ${lines}`, 20);
    expect(metricValueOf(run, "computed")).toMatchObject({ value: null, note: expect.any(String) });
    expect(figureOf(run, "average")).toMatchObject({ rows: [{ label: "measured" }] });
  },
);

test("the formula is right for an even number of nodes", () => {
  const run = play(scenario, `set nodes 4; set inputs most-0; ${COINS}`, 200);
  expect(metricValueOf(run, "computed").value).toBe(9);
  expect(Math.abs(metricValueOf(run, "mean").value! - 9)).toBeLessThan(2.5);
});

test("any f below n/2 can be chosen", () => {
  const { nodes } = play(scenario, "set nodes 9; set crashes 2", 0).scenario;
  expect(nodes[0]!.config).toEqual({ n: 9, f: 2 });
  expect(() => play(scenario, "set nodes 4; set crashes 2", 0)).toThrow("at most 1");
});

test("the averages go stale when too many nodes are down", () => {
  const run = play(scenario, "set nodes 5; at 6s crash n1; at 6s crash n2; at 6s crash n3", 15);
  for (const id of ["mean", "round"]) expect(metricValueOf(run, id).stale, id).toBe(true);
});

test.each([
  [60, "holds"],
  [400, "not-checked"],
])("after a node decides %i seconds late, agreement's verdict is %s", (seconds, verdict) => {
  const run = play(scenario, `at 1s pause n3; at ${seconds}s resume n3`, seconds + 1);
  expect(resultOf(run, "agreement").verdict).toBe(verdict);
});
