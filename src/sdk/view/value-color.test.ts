import { expect, it } from "vitest";
import { valueColor } from "./value-color.ts";

it.each([
  ["Park", "Zoo"],
  ["Oslo", "Rome", "Lima", "Paris"],
  ["order", "page"],
  ["soup", "pizza", "salad"],
  ["commit", "abort"],
  ["1", "2", "3", "4", "5", "6", "7"],
])("gives %s a color that differs from those of the values it's contrasted with", (...values) => {
  expect(new Set(values.map(valueColor)).size).toBe(values.length);
});

it("never uses the color that looks like a failure", () => {
  for (let i = 0; i < 200; i++) expect([valueColor(`v${i}`), valueColor(`${i}`)]).not.toContain(5);
});
