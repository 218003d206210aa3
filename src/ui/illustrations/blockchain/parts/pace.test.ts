import { expect, test } from "vitest";
import { DIFFICULTIES, paceOf } from "./pace.ts";

const balanced = (power: number) => DIFFICULTIES.filter((one) => paceOf(one, power).isBalanced);

test("four times the hash power needs four times the difficulty", () => {
  expect([balanced(1), balanced(4)]).toEqual([[4], [16]]);
});

test("a block found before the news arrives has the same parent as its rival", () => {
  const { finds, wasted } = paceOf(3, 1);
  expect(wasted).toBe(1);
  expect(finds[1]).toEqual({ at: 1.6, parentAt: 0, height: 1, isStale: true });
  expect(finds[2]).toMatchObject({ parentAt: 1, height: 2, isStale: false });
});

test("a high difficulty wastes nothing, but it's too slow", () => {
  expect(paceOf(8, 1)).toMatchObject({ interval: 40, wasted: 0, isSlow: true });
});
