import { expect, test } from "vitest";
import { isAtRisk } from "./risk.ts";

test.each([
  [1, false],
  [2, true],
  [3, true],
])("a secret block %i puts a payment in block 2 at risk: %s", (height, expected) => {
  expect(isAtRisk([{ height: 2 }, { height, state: "open" }])).toBe(expected);
});
