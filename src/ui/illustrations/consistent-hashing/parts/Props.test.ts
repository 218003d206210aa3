import { expect, test } from "vitest";
import type { Kitchen } from "../../../../protocols/consistent-hashing/kitchen.ts";
import { GOAL, isOverloaded } from "./Props.tsx";

test.each([
  [GOAL + 1, true, true, true],
  [GOAL, true, true, false],
  [GOAL + 1, false, true, false],
  [GOAL + 1, true, false, false],
])(
  "%d recipes, a server retired: %s, in the final: %s, overloaded: %s",
  (count, hasLeft, isChallenge, expected) => {
    const facts = {
      keys: [{ emblem: "pizza" }],
      servers: [{ count }, { hasLeft }],
    } as unknown as Kitchen;
    expect(isOverloaded(facts.servers[0]!, facts, isChallenge)).toBe(expected);
  },
);
