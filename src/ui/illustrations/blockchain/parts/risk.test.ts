import { expect, test } from "vitest";
import { isAtRisk, isOvertaken } from "./risk.ts";

test.each([
  [1, false],
  [2, true],
  [3, true],
])("a secret block %i puts a payment in block 2 at risk: %s", (height, expected) => {
  expect(isAtRisk([{ height: 2 }, { height, state: "open" }])).toBe(expected);
});

test("a payment stays at risk while the attacker's longer branch is on its way to the shop", () => {
  const blocks = [{ height: 3, by: "mallory" }];
  expect(isOvertaken(blocks, "mallory", 2)).toBe(true);
  expect(isOvertaken(blocks, "mallory", 3)).toBe(false);
});
