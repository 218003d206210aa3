import { expect, test } from "vitest";
import { boardSize, growthOf } from "./fit.ts";

const box = { clientWidth: 900, clientHeight: 280 };

test("a close-up grows in steps until it fills its box in one direction", () => {
  expect(growthOf({ offsetWidth: 400, offsetHeight: 220 }, box)).toBe(1.2);
  expect(growthOf({ offsetWidth: 800, offsetHeight: 100 }, box)).toBe(1.1);
  expect(growthOf({ offsetWidth: 50, offsetHeight: 50 }, box)).toBe(1.3);
  expect(growthOf({ offsetWidth: 400, offsetHeight: 400 }, box)).toBe(1);
});

test("a close-up doesn't grow past its earlier size", () => {
  expect(growthOf({ offsetWidth: 50, offsetHeight: 50 }, box, 1.1)).toBe(1.1);
});

test("a board keeps its first size unless its close-up gets much taller", () => {
  expect([0.3, 0.38].map((share) => boardSize(share, undefined))).toEqual(["short", "tall"]);
  expect([0.38, 0.5].map((share) => boardSize(share, "short"))).toEqual(["short", "tall"]);
  expect(boardSize(0.2, "tall")).toBe("tall");
});
