import { expect, test } from "vitest";
import { missesAmong } from "./misses.ts";

test("a miss follows each copy's hits", () => {
  expect(missesAmong(300, 3)).toEqual([99, 199, 299]);
  expect(missesAmong(10, 3)).toEqual([2, 6, 9]);
  expect(missesAmong(1_000, 0)).toEqual([]);
});
