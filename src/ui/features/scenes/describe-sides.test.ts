import { expect, test } from "vitest";
import { describeSides } from "./describe-sides.ts";

test.each([
  [[["A"], ["B", "C", "Bob"]], "A from everyone else"],
  [
    [
      ["A", "Bob"],
      ["B", "C"],
    ],
    "A and Bob from B and C",
  ],
])("in a system of four nodes, %j separates %s", (sides, expected) => {
  expect(describeSides(sides, 4)).toBe(expected);
});

test("a node that is on neither side isn't part of everyone else", () => {
  expect(describeSides([["A"], ["B", "C", "D"]], 5)).toBe("A from B, C, and D");
});
