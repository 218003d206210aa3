import { expect, test } from "vitest";
import { isRefutedBy, picksOf, RULES } from "./puzzles.ts";

test("exactly one crash refutes each rule, and it’s a different hiker’s each time", () => {
  const crashes = RULES.map((rule) => [0, 1, 2].filter((hiker) => isRefutedBy(rule, hiker)));
  expect(crashes).toEqual([[1], [2], [0]]);
});

test.each([
  { reached: [true, true], first: [0, 0], second: [0, 0] },
  { reached: [true, false], first: [0, 1], second: [0, 0] },
  { reached: [false, true], first: [1, 0], second: [0, 0] },
  { reached: [false, false], first: [1, 1], second: [1, 1] },
])("the survivors agree after two rounds: $reached", ({ reached, first, second }) => {
  expect(picksOf(reached, 1)).toEqual(first);
  expect(picksOf(reached, 2)).toEqual(second);
});
