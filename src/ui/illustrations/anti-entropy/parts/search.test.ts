import { expect, test } from "vitest";
import { hashesCompared, isSent } from "./search.ts";

test.each([
  [[], [1, 0, 0, 0]],
  [[5], [1, 2, 2, 2]],
  [
    [4, 5, 6, 7],
    [1, 2, 2, 2],
  ],
  [
    [2, 3, 4, 5],
    [1, 2, 2, 4],
  ],
  [
    [5, 12],
    [1, 2, 4, 4],
  ],
  [
    [0, 4, 8, 12],
    [1, 2, 4, 8],
  ],
])("if rows %j differ, the levels cost %j hashes", (rows, hashes) => {
  expect(hashesCompared(rows)).toEqual(hashes);
});

test("a repair sends both rows of a differing leaf", () => {
  expect([3, 4, 5, 6].filter((row) => isSent([5], row))).toEqual([4, 5]);
});
