import { expect, test } from "vitest";
import { verdictOf } from "./distances.tsx";

test("a read that times out after hearing from a majority blames its second round trip", () => {
  const count = { op: 1, phase: "query", isWrite: false, had: {}, isRefused: true } as const;
  expect(verdictOf({ ...count, heard: ["n5", "n4"] }, 5).text).toBe("2 of 5\ntime’s up");
  expect(verdictOf({ ...count, heard: ["n5", "n4", "n2"] }, 5).text).toBe("2nd trip\ntoo slow");
});
