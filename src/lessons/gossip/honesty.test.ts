/** Tests that the checks, metrics, and formulas claim no more than they know. */
import { expect, test } from "vitest";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const run = (script: string, seconds: number) =>
  play(scenario, `set members 7; ${script}`, seconds);
const ISOLATE = "at 0.5s partition n1 n2 n3 n4 n5 n6 | n7";

test("an update that can't cross a partition doesn't count as delivered", () => {
  expect(resultOf(run(ISOLATE, 20), "everyone-hears").verdict).toBe("not-checked");
  expect(resultOf(run(ISOLATE, 95), "everyone-hears")).toMatchObject({
    verdict: "violated",
    guaranteed: false,
  });
  expect(resultOf(run(`${ISOLATE}; at 5s heal`, 25), "everyone-hears").verdict).toBe("holds");
});

test("crashing a member that lacks the update improves nothing", () => {
  const crashed = run("set k never; at 0.5s crash n7", 12);
  expect(resultOf(crashed, "everyone-hears").verdict).toBe("not-checked");
  expect(metricValueOf(crashed, "known").value).toBeCloseTo(600 / 7);
  expect(metricValueOf(crashed, "rounds").label).toBe("rounds so far");
});

test("an update that is lost with a wiped disk is reported", () => {
  const wiped = run("at 1.01s crash n1; at 2s restart n1 wiped", 3);
  expect(resultOf(wiped, "nothing-forgotten")).toMatchObject({
    verdict: "unknown",
    guaranteed: false,
  });
});

test.each([
  ["set k never", 4.8],
  ["set k 2", null],
  ["set k never; set boost 2", null],
  [`set k never; ${ISOLATE}; at 1.5s heal`, null],
  ["set k never; loss n3-n4 50%", null],
  ["set k never; latency all 2s", null],
  ["set k never; at 2s set fan-out 2", null],
])("the formula for the number of rounds appears only while it applies: %s", (script, value) => {
  expect(metricValueOf(run(script, 3), "published-rounds").value).toBe(value);
});
