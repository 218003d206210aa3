import { expect, test } from "vitest";
import { freeze } from "./freezing.ts";

test.each([
  [1, 1, "in time"],
  [1, 3, "stopped"],
  [2, 2, "in time"],
  [2, 3, "overwrote"],
  [3.5, 4, "in time"],
])("a freeze at %d s that lasts %d s ends as “%s”", (start, length, outcome) => {
  expect(freeze(start, length).outcome).toBe(outcome);
});
