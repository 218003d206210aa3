import { expect, test } from "vitest";
import { contentsAfter } from "./race.ts";

test.each([
  [25, ["nothing", "soup", "stale soup", "nothing"]],
  [65, ["nothing", "stale soup", "nothing"]],
  [75, ["nothing", "stale soup"]],
])("only a set after the delete leaves stale soup behind (set at %d ms)", (set, contents) => {
  expect(contentsAfter(set).map(({ holds }) => holds)).toEqual(contents);
});
