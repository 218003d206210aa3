import { expect, test } from "vitest";
import { isElecting } from "./members.ts";

test.each([
  ["follower candidate down", true],
  ["follower waiting down", false],
  ["candidate leader", false],
])("an election is under way only with a candidate and no leader: %s", (states, expected) => {
  expect(isElecting(states.split(" ").map((state) => ({ state })))).toBe(expected);
});
