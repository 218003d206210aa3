import { expect, test } from "vitest";
import { PixelRatio } from "./pixel-ratio.ts";

function after(gaps: readonly number[]): PixelRatio {
  const pixelRatio = new PixelRatio();
  let now = 0;
  for (const gap of gaps) pixelRatio.count((now += gap));
  return pixelRatio;
}

const times = (count: number, ...gaps: number[]) =>
  Array.from({ length: count }, () => gaps).flat();

test("a fast device draws at full resolution, despite occasional slow frames or idle gaps", () => {
  expect(after(times(20, 16, 17, 80)).scale(2.625, true)).toBe(2.625);
  expect(after(times(40, 900)).scale(2.625, true)).toBe(2.625);
});

test("a slow device lowers the resolution only while animating, and never exceeds the screen's ratio", () => {
  const slow = after(times(14, 45));
  expect(slow.scale(2.625, true)).toBe(1.5);
  expect(slow.scale(2.625, false)).toBe(2.625);
  expect(slow.scale(1, true)).toBe(1);
});
