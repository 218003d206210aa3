import { expect, test } from "vitest";
import { isLate } from "./deadline.ts";

const applied = [
  { id: "p", origin: "p", at: 1 },
  { id: "p", origin: "q", at: 7 },
];

test("a friend who finishes after the deadline is late from the moment that it passes", () => {
  expect([4, 6, 8].map((time) => isLate("p", { deadline: 5, applied }, 2, time))).toEqual([
    false,
    true,
    true,
  ]);
});

test.each([7, null])("with a deadline of %s, the same friend isn’t late", (deadline) => {
  expect(isLate("p", { deadline, applied }, 2, 8)).toBe(false);
});
