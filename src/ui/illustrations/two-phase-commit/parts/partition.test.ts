import { expect, test } from "vitest";
import { clipboardSideOf, sidesOf } from "./partition.ts";

const [UP, DOWN] = [{ isDown: false }, { isDown: true }];

test("two of three running shops are a majority on either side", () => {
  expect(sidesOf([UP, UP, UP], 1)).toEqual([
    { first: 0, last: 0, running: 1, isMajority: false },
    { first: 1, last: 2, running: 2, isMajority: true },
  ]);
  expect(sidesOf([UP, UP, UP], 2).map(({ isMajority }) => isMajority)).toEqual([true, false]);
});

test("a crashed shop doesn't count toward a majority", () => {
  expect(sidesOf([UP, UP, DOWN], 1)[1]).toMatchObject({ running: 1, isMajority: false });
});

test("crashes don't lower the number of shops that a majority needs", () => {
  expect(sidesOf([DOWN, UP, DOWN], 1)).toMatchObject([
    { running: 0, isMajority: false },
    { running: 1, isMajority: false },
  ]);
});

test("a clipboard is never across the partition from its owner", () => {
  expect(clipboardSideOf([false, true, true], -1)).toBe("near");
  expect(clipboardSideOf([false, true, true], 0)).toBe("near");
  expect(clipboardSideOf([false, true, true], 1)).toBe("far");
  expect(clipboardSideOf([true, true, true], 0)).toBe("far");
  expect(clipboardSideOf([true, false, false], 0)).toBe("none");
});
