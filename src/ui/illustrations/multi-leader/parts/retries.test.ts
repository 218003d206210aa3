import { expect, test } from "vitest";
import { withoutRetried } from "./retries.ts";

test.each([
  ["c2", "arrived", false],
  ["c2", "flying", true],
  ["n3", "arrived", true],
] as const)("if the next message from %s is %s, the lost one stays: %s", (from, fate, stays) => {
  const lost = { from, to: "n1", label: "write Rome", fate: "lost" } as const;
  expect(withoutRetried([lost, { ...lost, to: "n2", fate }]).includes(lost)).toBe(stays);
});
