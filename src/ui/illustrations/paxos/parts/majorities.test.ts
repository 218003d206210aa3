import { expect, test } from "vitest";
import { MAJORITIES, majoritiesWithout } from "./majorities.ts";

test("a majority can miss two of five acceptors, but never three", () => {
  expect([[], ["B"], ["B", "E"]].map((ids) => majoritiesWithout(ids).length)).toEqual([10, 4, 1]);
  expect(MAJORITIES.flatMap((group) => majoritiesWithout(group))).toEqual([]);
});
