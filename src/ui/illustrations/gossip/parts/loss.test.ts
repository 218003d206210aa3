import { expect, test } from "vitest";
import { lossShare } from "./loss.ts";

test("a lost message stops halfway, or short of a banner that would cover its cross", () => {
  const path = { from: [0, 0], to: [0, 200], bend: 0 } as const;
  expect(lossShare(path, null)).toBe(0.5);
  expect(lossShare(path, [75, 125])).toBe(0.35);
});
