import { expect, test } from "vitest";
import { electionAfter } from "./comeback.ts";

test("an uncommitted no-op lets the unfinished change return", () => {
  expect(electionAfter(["n1", "n2"])).toMatchObject({ candidate: "n4", isWon: true });
});

test("overwriting n4’s entry isn’t enough, because n5 has it too", () => {
  expect(electionAfter(["n1", "n4"])).toMatchObject({ candidate: "n5", isWon: true });
});

test("any majority of the original voters stops it, and a fourth copy is wasted", () => {
  expect(electionAfter(["n1", "n2", "n3"]).isSolved).toBe(true);
  expect(electionAfter(["n1", "n3", "n4"]).isSolved).toBe(true);
  expect(electionAfter(["n1", "n2", "n3", "n4"])).toMatchObject({ isWon: false, isSolved: false });
});
