import { expect, test } from "vitest";
import { fills, textAround } from "./blanks.ts";

test("a label has a blank for each of its numbers", () => {
  expect(textAround("(2,0,1)")).toEqual(["(", ",", ",", ")"]);
  expect(textAround("6.1 s #5")).toEqual(["", " s #", ""]);
  expect(textAround("n12 gets 3")).toEqual(["n12 gets ", ""]);
});

test.each([
  ["(2,0,1)", ["2", "0", "1"], true],
  ["(2,0,1)", ["2", "1", "0"], false],
  ["(2,0,1)", ["2", "", "1"], false],
  ["(2,0,1)", ["2", "0"], false],
  ["6.1 s #5", [" 6,10", "05"], true],
  ["7", ["seven"], false],
])("%s is filled by %j: %s", (label, entries, isFilled) => {
  expect(fills(label, entries)).toBe(isFilled);
});
