/**
 * Tries every plan for every final challenge, and lists the results in the lesson's `golden/plans.golden.txt`. Read each
 * hint against the plans that get it.
 *
 *     npx vitest run --project=slow src/lessons/final-challenges --update
 */
import { expect, test } from "vitest";
import { sweep } from "../../tools/vite/test-tiers.ts";
import { finalChallengeLoader } from "./catalog/final-challenges.ts";
import { expectLabels } from "./testing/flags.ts";
import { scenarioNamedIn } from "./testing/load-scenario.ts";
import {
  describeTrials,
  findFalseMarks,
  findFlaws,
  findPlanDependentMarks,
  tryEveryPlan,
} from "./testing/plans.ts";

const ids = Object.keys(import.meta.glob("./*/final-challenge.md")).map(
  (path) => path.split("/")[1]!,
);

/** In these challenges, the plan is an attack that can delay or prevent a marked event. */
const DISRUPTED = new Set([
  "event-sourcing",
  "lock-lease",
  "saga",
  "split-brain",
  "two-phase-commit",
]);

test.each(sweep(ids))("%s", async (id) => {
  const challenge = await finalChallengeLoader(id)!();
  const scenario = await scenarioNamedIn(challenge.rounds[0]!.lines[0]!.text);
  for (const { setting } of challenge.rounds) expectLabels(scenario, setting.flags);
  const trials = tryEveryPlan(scenario, challenge);
  await expect(describeTrials(challenge, trials)).toMatchFileSnapshot(
    `./${id}/golden/plans.golden.txt`,
  );
  expect(findFlaws(challenge, trials)).toEqual([]);
  expect(findFalseMarks(scenario, challenge, trials)).toEqual([]);
  const dependent = findPlanDependentMarks(scenario, challenge, trials);
  expect(dependent.length > 0, dependent.join("\n")).toBe(DISRUPTED.has(id));
});
