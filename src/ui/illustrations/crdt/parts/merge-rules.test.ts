import { expect, test } from "vitest";
import { breaks, ORDERS, RULES } from "./merge-rules.ts";

test("order breaks overwriting, a repeat breaks adding, and nothing breaks the maximum", () => {
  expect(RULES.map((rule) => breaks(rule, ["n2", "n1"]))).toEqual([true, false, false]);
  expect(RULES.map((rule) => breaks(rule, ["n1", "n2", "n2"]))).toEqual([false, true, false]);
  expect(ORDERS).toHaveLength(52);
  expect(ORDERS.filter((order) => breaks(RULES[2]!, order))).toEqual([]);
});

test("a replica that is missing a copy doesn’t break a rule", () => {
  expect(RULES.filter((rule) => breaks(rule, ["n1", "n1"]))).toEqual([]);
});
