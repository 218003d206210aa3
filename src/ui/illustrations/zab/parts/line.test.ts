import { expect, test } from "vitest";
import { lineUp, outcomeOf, release } from "./line.ts";

function playOut(watches: readonly number[]) {
  let line = lineUp(watches);
  while (outcomeOf(line) === null) line = release(line);
  return line;
}

test("watching the holder wakes the whole line at every release", () => {
  expect(playOut([0, 0, 0, 0]).falseAlarms).toBe(3);
});

test("a fan who watches a znode that is still there sleeps through the turn", () => {
  expect(playOut([0, 0, 3, 2]).fans).toEqual(["left", "left", "stranded", "asleep"]);
});

test("only watching the znode just ahead is quiet", () => {
  const znodes = [0, 1, 2, 3];
  const plans = znodes.flatMap((b) => znodes.flatMap((c) => znodes.map((d) => [0, b, c, d])));
  expect(plans.filter((plan) => outcomeOf(playOut(plan)) === "quiet")).toEqual([[0, 0, 1, 2]]);
});
