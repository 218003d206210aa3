import { expect, it } from "vitest";
import { valueColor } from "./value-color.ts";

/** The pairs of tokens that look related: green and lime, blue and indigo, indigo and purple, and blue and cyan. */
const SIMILAR = ["3 7", "1 6", "4 6", "1 8"];

it.each([
  ["Park", "Zoo"],
  ["Oslo", "Rome", "Lima", "Paris"],
  ["order", "page"],
  ["soup", "pizza", "salad"],
  ["commit", "abort"],
  ["Puppy", "Wedding", "Beach", "Cake"],
  ["fig", "kiwi", "plum"],
  ["tea", "nuts", "jam"],
  ["milk", "bread", "eggs"],
  ["Fri", "Sat", "Sun"],
  ["Alice", "Bob", "Carol"],
  ["Ann", "Ben", "Cal", "Dee"],
  ["request", "retry"],
])("gives %s a color that looks unlike those of the values it's contrasted with", (...values) => {
  const colors = values.map(valueColor);
  expect(new Set(colors).size).toBe(values.length);
  expect(
    colors.flatMap((a) => colors.map((b) => `${a} ${b}`)).filter((pair) => SIMILAR.includes(pair)),
  ).toEqual([]);
});

it("gives seven consecutive integers seven colors", () => {
  expect(new Set(["1", "2", "3", "4", "5", "6", "7"].map(valueColor)).size).toBe(7);
});

it("never uses the color that looks like a failure", () => {
  for (let i = 0; i < 200; i++) expect([valueColor(`v${i}`), valueColor(`${i}`)]).not.toContain(5);
});
