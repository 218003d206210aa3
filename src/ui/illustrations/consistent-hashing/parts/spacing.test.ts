import { expect, test } from "vitest";
import { spreadAround } from "./spacing.ts";

test("hats on either side of position 0 keep their distance", () => {
  const [after, far, before] = spreadAround([0.01, 0.4, 0.99], 0.1);
  expect((after! - before! + 1) % 1).toBeCloseTo(0.1);
  expect(far! % 1).toBeCloseTo(0.4);
});
