import { interpolateRgb } from "d3";
import { expect, test } from "vitest";
import { mix } from "./rgb.ts";

test("colors blend as they do in D3, in every spelling", () => {
  const colors = ["#000", "#f80", "#f2c9a5", "#0B0E12", "rgb(247, 245, 240)", "rgb(0, 95, 174)"];
  for (const from of colors)
    for (const to of colors)
      for (const amount of [0, 0.05, 0.5, 0.52, 1])
        expect(mix(from, to, amount)).toBe(interpolateRgb(from, to)(amount));
});
