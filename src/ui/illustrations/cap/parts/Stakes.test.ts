import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/cap/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Town } from "../../../../protocols/replicated-store/pictures.ts";
import { isKeptTogether } from "./Stakes.tsx";

test.each([
  ["1-two-promises.txt", 2.5, true],
  ["3-same-script.txt", 2.8, true],
  ["3-same-script-ap.txt", 2.8, false],
  ["10-try-again.txt", 3.55, false],
])("the friends are kept together only if both got the same plan: %s", (run, time, expected) => {
  const { facts } = figureOf(play(scenario, run, time), "town") as Illustration<Town>;
  expect(isKeptTogether(facts)).toBe(expected);
});
