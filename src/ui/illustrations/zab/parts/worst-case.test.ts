import { expect, test } from "vitest";
import { worstCase } from "./worst-case.ts";

test.each([
  ["B", "resold"],
  ["BA", "resold"],
  ["BAE", "found"],
  ["BCD", "found"],
  ["BCDE", "closed"],
  ["ABCDE", "closed"],
])("counting %s ends with the outcome %s", (counted, outcome) => {
  expect(worstCase(counted.split("")).outcome).toBe(outcome);
});

test("a majority includes one server with the sale", () => {
  expect(worstCase(["B", "C", "D"])).toMatchObject({
    holders: ["A", "E", "C"],
    crashed: ["A", "E"],
  });
});
