import { expect, test } from "vitest";
import { routeOf } from "./failover.ts";

test.each([
  [false, false, false, false],
  [true, false, false, true],
  [false, true, true, true],
  [true, true, true, true],
])(
  "with DNS changed (%s) and the address moved (%s), a regular is served (%s) and so is a newcomer (%s)",
  (isDnsChanged, isAddressMoved, regular, newcomer) => {
    const repair = { isDnsChanged, isAddressMoved };
    expect(routeOf(true, repair).isServed).toBe(regular);
    expect(routeOf(false, repair).isServed).toBe(newcomer);
  },
);
