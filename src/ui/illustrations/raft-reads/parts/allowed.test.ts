import { expect, test } from "vitest";
import { answersAt } from "./allowed.ts";

test("a read outside the write has one answer, and a read during it has two", () => {
  expect(answersAt(-3.25, null)).toMatchObject({ rome: true, oslo: false });
  expect(answersAt(0, null)).toMatchObject({ rome: true, oslo: true });
  expect(answersAt(3.25, null)).toMatchObject({ rome: false, oslo: true });
});

test("another read of Oslo rules out Rome only if it ends before Bob’s starts", () => {
  expect(answersAt(1.25, -1.25).rome).toBe(false);
  expect(answersAt(1.25, 0).rome).toBe(true);
  expect(answersAt(-1.25, 1.25).rome).toBe(true);
});
