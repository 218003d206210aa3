import { expect, test } from "vitest";
import { worstCaseOf } from "./strings.ts";

test("the worst traitor is the general with the most puppets", () => {
  expect(worstCaseOf([0, 1, 1, 2, 1, 2])).toEqual({ traitor: 1, spoiled: 3, isTolerated: false });
});

test("the method survives with two puppets each", () => {
  expect(worstCaseOf([0, 1, 2, 0, 1, 2])).toEqual({ traitor: 2, spoiled: 2, isTolerated: true });
});
