import { expect, test } from "vitest";
import type { Check } from "../../../../protocols/causal-broadcast/phones.ts";
import { gatesPassedBy, verdictsOn } from "./checkpoint.ts";

const NOTHING = { ann: 0, bob: 0, cat: 0 };
const HELD = { text: "Hi!", state: "held", failing: ["ann"] } as const;

test("a sender’s second message stops at the first gate", () => {
  const check: Check = { ...HELD, sender: "ann", vector: { ann: 2, bob: 0, cat: 0 } };
  expect(gatesPassedBy(check)).toBe(0);
  expect(verdictsOn(check, NOTHING)).toEqual([
    { isShut: true, reason: "ann’s #2, but #1 is next" },
    { isShut: false, reason: "Needs nothing else" },
  ]);
});

test("an answer to missing messages stops at the second gate", () => {
  const check: Check = { ...HELD, sender: "bob", vector: { ann: 2, bob: 1, cat: 0 } };
  expect(gatesPassedBy(check)).toBe(1);
  expect(verdictsOn(check, { ...NOTHING, ann: 1 })).toEqual([
    { isShut: false, reason: "bob’s #1 is next" },
    { isShut: true, reason: "Needs 2 from ann. Cat has 1." },
  ]);
});
