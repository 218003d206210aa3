import { expect, test } from "vitest";
import { isRetry } from "./retry.ts";

const write = { from: "c1", to: "n2", label: "43" };

test.each([
  [{ to: "n1" }, true],
  [{ to: "n1", label: "12" }, false],
  [{ from: "n1" }, false],
])("after a message that differs by %j, it's %s that a write is a retry", (changes, expected) => {
  expect(isRetry(write, [{ ...write, ...changes }, write])).toBe(expected);
});
