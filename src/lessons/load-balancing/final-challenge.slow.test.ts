/** The final challenge uses one seed. This test checks that its advice about server A holds for most others. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readFinalChallengeFile } from "../../../tools/vite/lessons.ts";
import { optionsOf } from "../../sdk/teaching/plan.ts";
import { gradeRound } from "../../sdk/teaching/round.ts";
import { scenario } from "./scenario.ts";

const FILE = "src/lessons/load-balancing/final-challenge.md";
const SEEDS = 20;

/** Returns the average waits before and during the sale, in seconds, with least connections and this option for A. */
function waitsWith(seed: number, label: string) {
  const text = readFileSync(FILE, "utf8").replace(/^seed \d+$/m, `seed ${seed}`);
  const challenge = readFinalChallengeFile(FILE, text);
  const plan = ["Least connections", "Remove it", label].map((choice, i) =>
    challenge.questions[i]!.options.findIndex((option) => option.label === choice),
  );
  const { checks } = gradeRound(scenario, challenge.rounds.at(-1)!, optionsOf(challenge, plan));
  return { before: checks[0]!.value!, during: checks[1]!.value! };
}

test("turning A off usually helps in light traffic and hurts during the sale", () => {
  const runs = Array.from({ length: SEEDS }, (_, seed) => ({
    off: waitsWith(seed, "Turn it off"),
    tuned: waitsWith(seed, "Tune it up"),
  }));
  const helps = runs.filter(({ off, tuned }) => off.before < tuned.before).length;
  const hurts = runs.filter(({ off, tuned }) => off.during > tuned.during).length;
  expect(helps).toBeGreaterThan(SEEDS / 2);
  expect(hurts).toBeGreaterThan(SEEDS / 2);
});
