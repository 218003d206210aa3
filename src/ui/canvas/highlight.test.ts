import { hcl } from "d3";
import { expect, test } from "vitest";
import type { Palette } from "./colors.ts";
import { dimNodePalette } from "./highlight.ts";

test("a dimmed node keeps more than half of its color, so that it doesn't look crashed", () => {
  const palette = { paper: "#f7f5f0", good: "#1a7a48" } as Palette;
  const kept = hcl(dimNodePalette(palette).good).c / hcl(palette.good).c;
  expect(kept).toBeGreaterThan(0.5);
  expect(kept).toBeLessThan(0.8);
});
