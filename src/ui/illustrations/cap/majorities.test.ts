import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../lessons/cap/scenario.ts";
import { figureOf, play } from "../../../lessons/testing/play.ts";
import type { Majorities } from "../../../protocols/replicated-store/pictures.ts";
import { answerOf } from "./majorities.tsx";

test("B and E keep their answer of Zoo after Bob's read has stored Park on them", () => {
  const run = play(scenario, "8-a-majority-first.txt", 2.5);
  const { facts } = figureOf(run, "majority") as Illustration<Majorities>;
  const answers = facts.copies.map((copy) => answerOf(facts, copy));
  expect(answers).toEqual(["Park", "Zoo", "Park", "Park", "Zoo"]);
});
