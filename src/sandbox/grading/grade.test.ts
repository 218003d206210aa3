/**
 * Plays every attempt at every challenge. The fast tier plays only two references. The slow tier plays failing attempts
 * on one seed, which is enough to fail a design, or on more with NETSPLIT_SEEDS.
 */
import { describe, expect, test } from "vitest";
import { SECOND } from "#sdk";
import { IS_SLOW_TIER, seedCount, sweep, testSize } from "../../../tools/vite/test-tiers.ts";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { challengeById, CHALLENGES } from "../content/challenges.ts";
import { endOf, SEEDS, type Challenge } from "../content/challenges/challenge.ts";
import { verdictsOf } from "../content/challenges/grades.ts";
import { scenario } from "../scenario.ts";
import { playTo } from "../testing/play.ts";
import { attempt, ATTEMPTS } from "../testing/solutions.ts";
import { gradeRun } from "./grade.ts";

function missedGoals(challenge: Challenge, edits: string, seed: number): string[] {
  const { results } = gradeRun(challenge, attempt(challenge, edits), seed);
  return results.filter(({ isMet }) => !isMet).map(({ goal }) => goal.measure);
}

const CHEAPEST = CHALLENGES.filter(({ id }) => id === "payments" || id === "group-chat");

describe.each(testSize(CHEAPEST, sweep(CHALLENGES)))("$id", (challenge) => {
  const { reference, naive, wrongFixes, loopholes } = ATTEMPTS[challenge.id]!;
  const failures = Object.entries({
    "the starting design": ["", naive] as const,
    ...wrongFixes,
    ...loopholes,
  });

  test.each(SEEDS.slice(0, testSize(1, SEEDS.length)))(
    "the reference passes on seed %i",
    (seed) => {
      expect(missedGoals(challenge, reference, seed)).toEqual([]);
    },
  );

  for (const [name, [edits, measure]] of IS_SLOW_TIER ? failures : [])
    test(`${name} misses the ${measure} goal`, () => {
      for (const seed of SEEDS.slice(0, seedCount(1)))
        expect(missedGoals(challenge, edits, seed)).toContain(measure);
    });
});

test("a graded run's script replays with the same results", () => {
  const payments = challengeById("payments")!;
  const { script, results } = gradeRun(payments, attempt(payments, ""), 2);
  const run = new Run(scenario, parseScript(script, scriptSchemaOf(scenario)));
  const { anomalies, open } = playTo(run, endOf(payments) / SECOND);
  expect(script).toMatch(/\nat 10\S*s crash api\.\d\nat 20\S*s crash db\.1\n/);
  expect(open).toBe(0);
  expect(results.slice(0, 2)).toMatchObject(
    [anomalies["double-charges"], anomalies["lost-writes"]].map(({ count, first }) => ({
      value: count,
      at: first!.time,
    })),
  );
});

test("a verdict is a goal's worst result, whether its limit is an upper or a lower one", () => {
  const goals = [
    { measure: "oversold", label: "", atMost: 0 },
    { measure: "sold", label: "", atLeast: 490 },
    { measure: "latency-p99", label: "", atMost: 100 },
  ] as const;
  const runs = [
    [0, 500, 90],
    [2, 502, 120],
    [0, 480, null],
  ].map((values, i) => ({
    seed: i + 1,
    script: "",
    results: goals.map((goal, g) => ({
      goal,
      value: values[g]!,
      isMet: false,
      at: null,
      example: null,
    })),
  }));
  expect(verdictsOf(runs).map(({ run }) => run.seed)).toEqual([2, 3, 3]);
});
