import { expect, test } from "vitest";
import type { Shop, Street } from "../../../../protocols/two-phase-commit/street.ts";
import { withBrokenPromise } from "./broken-promise.ts";

const shops = ["aborted", "in doubt"].map((state) => ({ state, isMissing: false }) as Shop);

test.each([
  [false, [true, false]],
  [true, [false, false]],
])("if isLab is %s, the shops that are missing are %j", (isLab, missing) => {
  const facts: Partial<Street> = { shops, isLab };
  expect(withBrokenPromise(facts as Street).shops.map((shop) => shop.isMissing)).toEqual(missing);
});
