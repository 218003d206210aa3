import { expect, test } from "vitest";
import { sliderText } from "./slider-text.ts";

test.each([
  ["350ms", "350 ms", "0.35 seconds"],
  ["500 ms", "500 ms", "0.5 seconds"],
  ["1s", "1 s", "1 second"],
  ["30%", "30%", "30%"],
])("%s reads as “%s” for a student and “%s” for a child", (value, student, child) => {
  expect([sliderText(value, false), sliderText(value, true)]).toEqual([student, child]);
});
