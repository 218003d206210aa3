import { expect, test } from "vitest";
import { pixelRatio } from "./pixel-ratio.ts";

test("only a slow device lowers the resolution, and none exceeds the screen's ratio", () => {
  expect(pixelRatio(2.625, false)).toBe(2.625);
  expect(pixelRatio(2.625, true)).toBe(1.5);
  expect(pixelRatio(1, true)).toBe(1);
});
