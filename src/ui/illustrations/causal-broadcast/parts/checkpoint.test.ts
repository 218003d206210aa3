import { expect, test } from "vitest";
import type { Check } from "../../../../protocols/causal-broadcast/phones.ts";
import { decidingGateOf, gatesPassedBy, verdictsOn } from "./checkpoint.ts";

const NOTHING = { ann: 0, bob: 0, cat: 0 };
const HELD = { text: "Hi!", state: "held", failing: ["ann"] } as const;

test("a sender’s second message stops at the first gate", () => {
  const check: Check = { ...HELD, sender: "ann", vector: { ann: 2, bob: 0, cat: 0 } };
  expect(gatesPassedBy(check)).toBe(0);
  expect(verdictsOn(check, NOTHING)).toEqual([
    { isShut: true, from: "ann", needs: [{ number: 1, isSeen: false }] },
    { isShut: false, from: "ann", needs: [] },
  ]);
});

test("an answer to missing messages stops at the second gate", () => {
  const check: Check = { ...HELD, sender: "bob", vector: { ann: 2, bob: 1, cat: 0 } };
  expect(gatesPassedBy(check)).toBe(1);
  expect(verdictsOn(check, { ...NOTHING, ann: 1 })).toEqual([
    { isShut: false, from: "bob", needs: [] },
    {
      isShut: true,
      from: "ann",
      needs: [
        { number: 1, isSeen: true },
        { number: 2, isSeen: false },
      ],
    },
  ]);
});

test("a delivered message still names the gate that held it", () => {
  const delivered = { text: "Hi!", state: "delivered", failing: [] } as const;
  const vector = { ann: 2, bob: 0, cat: 0 };
  expect(decidingGateOf({ ...delivered, sender: "ann", vector })).toBe(0);
  expect(decidingGateOf({ ...delivered, sender: "bob", vector: { ...vector, bob: 1 } })).toBe(1);
});
