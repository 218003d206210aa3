/**
 * Measures the recovery times in the reference's table. The trigger is a six-second pause at 70% load. The server has
 * recovered once at least 90% of the requests succeed in every remaining second.
 */
import { describe, expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { expectedAttempts, loadAndGoodput, type Tally } from "./metrics.ts";
import { callerLesson } from "./testing/cluster.ts";

const RULES = ["breaker", "jitter", "retry-budget"];
const RESUMED = 11;
const END = 70;

function played(seed: number, on: readonly string[]): readonly Tally[] {
  const off = RULES.filter((rule) => !on.includes(rule)).map((rule) => `rule ${rule} off`);
  const lines = ["set load 70%", ...off, "at 5s pause s1", `at ${RESUMED}s resume s1`];
  const run = new Run(
    callerLesson,
    parseScript(["scenario calling", `seed ${seed}`, ...lines].join("\n")),
  );
  run.seek(END * SECOND);
  return run.world.metrics[
    callerLesson.metrics.findIndex(({ id }) => id === loadAndGoodput.id)
  ] as never;
}

/** Returns the whole seconds from the end of the pause until recovery, or null if the server never recovers. */
function backAfter(tallies: readonly Tally[]): number | null {
  const bad = tallies.findLast(
    ({ answered, failed }) => answered + failed > 0 && answered < 9 * failed,
  );
  if (!bad) return 0;
  return bad.second > END - 5 ? null : bad.second + 1 - RESUMED;
}

const median = (times: readonly number[]): number =>
  times.toSorted((a, b) => a - b)[Math.floor(times.length / 2)]!;

const SEEDS = [1, 2, 3, 4, 5, 6, 7];

describe("recovery after a six-second pause", () => {
  test.each<[readonly string[], number | null]>([
    [RULES, 4],
    [["breaker"], 4],
    [["retry-budget"], 19],
    [["jitter"], null],
    [[], null],
  ])("with %j: %j s", (on, expected) => {
    const times = SEEDS.map((seed) => backAfter(played(seed, on)));
    console.log(`${on.join(", ") || "no rule"}: ${times.map((time) => time ?? "never").join(" ")}`);
    if (expected === null) expect(times.every((time) => time === null)).toBe(true);
    else expect(median(times as number[])).toBe(expected);
  });
});

test("attempts per request follow the geometric sum", () => {
  expect(expectedAttempts(0, 4)).toBe(1);
  expect(expectedAttempts(0.5, 4)).toBe(1.875);
  expect(expectedAttempts(1, 4)).toBe(4);
  // In the metastable state, every attempt fails, so each finished request has made four.
  const late = played(1, []).filter(({ second }) => second >= 40 && second < 60);
  const sum = (what: "asked" | "attempts") => late.reduce((total, tally) => total + tally[what], 0);
  const [requests, attempts] = [sum("asked"), sum("attempts")];
  // The number of requests in flight at each end of the interval has Poisson variance.
  expect(Math.abs(attempts - 4 * requests)).toBeLessThan(4 * 4 * Math.sqrt(requests));
});
