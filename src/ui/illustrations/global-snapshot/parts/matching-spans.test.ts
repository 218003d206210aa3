import { expect, test } from "vitest";
import { matchingSpans } from "./matching-spans.ts";

const facts = {
  banks: [{ id: "p", photo: { balance: 100 } }],
  audit: { money: 100 },
  diagram: {
    from: 0,
    events: [
      { node: "p", at: 2, mark: "−10" },
      { node: "p", at: 5, mark: "+10" },
    ],
  },
};

test("a photo matches until the bank pays, and again once it's paid back", () => {
  expect(matchingSpans(facts, "p", 7)).toEqual([
    [0, 2],
    [5, 7],
  ]);
});

test("the spans end where the learner has stopped looking", () => {
  expect(matchingSpans(facts, "p", 1)).toEqual([[0, 1]]);
});
