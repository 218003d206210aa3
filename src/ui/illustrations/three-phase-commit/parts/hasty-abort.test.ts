import { expect, test } from "vitest";
import { isSplit, statesAfter } from "./hasty-abort.ts";

test("the decision splits only if no running shop knows about the abort", () => {
  const plans = [false, true].flatMap((isDropped) =>
    [null, 0, 1, 2].map((crashed) => ({ isDropped, crashed })),
  );
  expect(plans.filter((plan) => isSplit(statesAfter(plan)))).toEqual([
    { isDropped: true, crashed: 1 },
  ]);
});

test("a crashed shop keeps its state", () => {
  expect(statesAfter({ isDropped: true, crashed: 0 })).toEqual([
    "committable",
    "aborted",
    "aborted",
  ]);
});

test("a crashed band never gets the abort", () => {
  expect(statesAfter({ isDropped: false, crashed: 2 })).toEqual([
    "aborted",
    "aborted",
    "uncertain",
  ]);
});
