import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

function totalsAfter(seconds: number): number[] {
  const run = play(scenario, "seed 1; at 0s fire n1 news", seconds);
  const figure = figureOf(run, scenario.board!.figure);
  if (figure?.type !== "bars") throw new Error("The lab’s key figure isn’t a bar chart.");
  return figure.bars.filter(({ state }) => state !== "idle").map(({ value }) => value);
}

test("the lab’s chart starts with one node, and ends with the round that informs the last one", () => {
  expect(totalsAfter(1.4)).toEqual([1, 2, 4]);
  const totals = totalsAfter(9.4);
  expect(totals.at(-1)).toBe(100);
  expect(totals.at(-2)).toBeLessThan(100);
});
