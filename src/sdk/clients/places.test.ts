import { expect, test } from "vitest";
import { destinationAt, placeAt } from "./places.ts";

test.each([placeAt, destinationAt])("values never repeat, which the checkers rely on", (at) => {
  expect(new Set(Array.from({ length: 5000 }, (_, index) => at(index))).size).toBe(5000);
});

test.each([placeAt, destinationAt])("the first 900 values are short words", (at) => {
  const values = Array.from({ length: 900 }, (_, index) => at(index));
  expect(values.filter((value) => !/^[A-Z][a-z]{2,5}$/.test(value))).toEqual([]);
});
