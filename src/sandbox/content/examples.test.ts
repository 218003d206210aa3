import { describe, expect, test } from "vitest";
import { testSize } from "../../../tools/vite/test-tiers.ts";
import { lessons } from "../../lessons/catalog/lessons.ts";
import { KINDS } from "../design/kinds.ts";
import { warningsOf } from "../design/warnings.ts";
import { ANOMALIES } from "../measure/anomalies.ts";
import { falseClaims } from "../testing/claims.ts";
import {
  EXAMPLES,
  exampleDesign,
  exampleForLesson,
  exampleScript,
  trialScript,
} from "./examples.ts";

/** The page always plays seed 1. The other seeds show that the text holds for other random draws. */
const SEEDS = testSize([1], [1, 2, 3]);
const UNTIL = testSize("3s", "12s");
const HEALTHY = [
  `${UNTIL} goodput > 20`,
  `${UNTIL} bottleneck = none`,
  ...["failed", ...ANOMALIES].map((count) => `${UNTIL} ${count} = 0`),
];

describe.each(EXAMPLES)("$id", (example) => {
  test("has labels, no loose ends, and two or three experiments", () => {
    const design = exampleDesign(example);
    expect(warningsOf(design)).toEqual([]);
    expect(design.components.filter(({ label, place }) => !label || place)).toEqual([]);
    expect([2, 3]).toContain(example.experiments.length);
  });

  describe.each(SEEDS)("with seed %i", (seed) => {
    test("is healthy and does what its summary says", () => {
      expect(example.claims).not.toEqual([]);
      const script = trialScript(example, [], seed);
      expect(falseClaims(script, [...HEALTHY, ...example.claims])).toEqual([]);
    });

    test.each(example.experiments)("$title: the effect and the fix are as stated", (experiment) => {
      const { fix } = experiment;
      // The fix's claims must also tell the two runs apart, or they would say nothing about the fix.
      const claims = [...experiment.claims, ...fix.claims];
      const unfixed = falseClaims(trialScript(example, [experiment], seed), claims);
      const about = (own: readonly string[]) =>
        unfixed.filter((line) => own.some((claim) => line.startsWith(`${claim},`)));
      expect(experiment.claims).not.toEqual([]);
      expect(about(experiment.claims)).toEqual([]);
      expect(about(fix.claims)).not.toEqual([]);
      expect(falseClaims(trialScript(example, [experiment, fix], seed), fix.claims)).toEqual([]);
    });
  });
});

test("the examples have unique IDs and use every kind of component", () => {
  expect(new Set(EXAMPLES.map(({ id }) => id)).size).toBe(EXAMPLES.length);
  const used = EXAMPLES.flatMap((example) =>
    exampleDesign(example).components.map(({ kind }) => kind),
  );
  expect(new Set(used)).toEqual(new Set(Object.keys(KINDS)));
});

test("a lesson that an experiment names exists, and no other experiment names it", () => {
  const named = EXAMPLES.flatMap(({ experiments }) => experiments.flatMap((one) => one.lessons));
  expect(lessons.map(({ id }) => id)).toEqual(expect.arrayContaining(named));
  expect(new Set(named).size).toBe(named.length);
});

test("unknown IDs have no example", () => {
  expect([exampleScript("constructor"), exampleForLesson("pbft")]).toEqual([null, undefined]);
});

test("a claim that is wrong or names no figure is reported", () => {
  const claims = ["1s failed > 0", "1s goodput ~ 20", "1s nonsense = 0", "1s bottleneck = db"];
  expect(falseClaims(exampleScript("web-app")!, claims)).toHaveLength(claims.length);
});
