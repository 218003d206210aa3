import { expect, test } from "vitest";
import { fitOf } from "./lease-fit.ts";

test.each([
  [3e6, "unsafe"],
  [2.3e6, "unsafe"],
  [1.7e6, "unsafe"],
  [1.6e6, "best"],
  [1.5e6, "short"],
])("with 30 percent drift, a lease of %d µs is %s", (lease, fit) => {
  expect(fitOf(lease, (3e6 * 0.7) / 1.3)).toBe(fit);
});
