import { expect, test } from "vitest";
import { isTie } from "./tie.ts";

test("a tie needs every vote, split evenly between values", () => {
  expect(isTie(["fig", "kiwi"])).toBe(true);
  expect(isTie(["fig", null])).toBe(false);
  expect(isTie(["fig", "kiwi", "fig"])).toBe(false);
  expect(isTie(["fig"])).toBe(false);
});
