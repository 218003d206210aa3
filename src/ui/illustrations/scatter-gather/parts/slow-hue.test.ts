import { expect, test } from "vitest";
import { slowHue } from "./slow-hue.ts";

test("a run near the average for ten leaves has the average’s color", () => {
  expect([1, 8, 10, 12, 63].map(slowHue)).toEqual(["good", "warning", "warning", "warning", "bad"]);
});
