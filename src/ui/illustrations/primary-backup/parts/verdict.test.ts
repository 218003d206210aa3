import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Albums } from "../../../../lessons/primary-backup/illustrations.ts";
import { scenario } from "../../../../lessons/primary-backup/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import { isKnownLost } from "./verdict.ts";

test.each([
  [1.65, false],
  [3.46, false],
  [3.75, true],
])("a photo shows as lost only after Bob has his answer: %s s", (seconds, isShown) => {
  const run = play(scenario, "2-done-and-lost.txt", seconds);
  const { saved, screens } = (figureOf(run, "albums") as Illustration<Albums>).facts;
  expect(isKnownLost(saved[0]!, screens)).toBe(isShown);
});
