/** Tests the height of the pile of requests. */
import { expect, test } from "vitest";
import { pitchOf } from "./pile.ts";

test("every row makes the pile taller, and the tallest pile fits", () => {
  const heights = Array.from({ length: 50 }, (_, i) => 22 + i * pitchOf(i + 1, 22, 277));
  expect(heights).toEqual([...new Set(heights)].toSorted((a, b) => a - b));
  expect(heights.at(-1)).toBeCloseTo(277);
});
