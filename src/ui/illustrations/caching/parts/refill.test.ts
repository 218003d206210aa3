import { expect, test } from "vitest";
import { AVERAGE, verdictOn } from "./refill.ts";

test("planning for the lesson's average refill fails, and so does starting as early as possible", () => {
  expect(AVERAGE).toBe(10);
  expect([AVERAGE, 13, 16].map(verdictOn)).toEqual(["late", "right", "early"]);
});
