import { expect, test } from "vitest";
import { shortNumber } from "./Metrics.tsx";

test.each([
  [0.5, "0.5"],
  [2 / 3, "0.67"],
  [-40, "−40"],
  [-0.001, "0"],
  [1_500, "1,500"],
  [10_000, "10,000"],
])("%d is shown as %s", (value, text) => {
  expect(shortNumber(value)).toBe(text);
});
