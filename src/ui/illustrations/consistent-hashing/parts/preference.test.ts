import { expect, test } from "vitest";
import { afterCrashes, HATS, preferenceList } from "./preference.ts";

test("a preference list skips the servers that it already has", () => {
  expect(preferenceList(HATS)).toEqual([2, 4, 1]);
});

test("copies on the preference list survive two crashes", () => {
  expect(afterCrashes(HATS, [0, 2, 5])).toMatchObject({ crashed: [2, 4], survivor: 1 });
});

test("two virtual nodes of one server crash together", () => {
  expect(afterCrashes(HATS, [0, 1, 2])).toMatchObject({ survivor: undefined, doubled: 2 });
});

test("a copy that isn't on the preference list is never found", () => {
  expect(afterCrashes(HATS, [0, 2, 6])).toMatchObject({ survivor: undefined, stray: 3 });
});
