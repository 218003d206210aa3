import { expect, test } from "vitest";
import { harmOf, reactionTo, type Job } from "./reactions.ts";

const CHARGE = { agent: "b1", number: "1", price: 3 };
const factsWith = (changes: object): Job => ({
  detail: "menu",
  contractors: [],
  charges: [CHARGE],
  dishes: [],
  heard: "completed",
  reported: ["completed"],
  silentSince: null,
  cancel: null,
  ...changes,
});

test.each([
  [{}, null],
  [{ charges: [CHARGE, CHARGE] }, "pays twice"],
  [{ dishes: [{ result: "wrong" }] }, "but wrong"],
  [{ dishes: [{ result: "corrected" }] }, null],
  [{ dishes: [{ result: "wrong" }], heard: "working" }, null],
])("the harm of %j is %s", (changes, harm) => {
  expect(harmOf(factsWith(changes))).toBe(harm);
});

test("Alice is relieved by a cancellation, but not by conflicting reports", () => {
  const cancel = { from: 0, to: 1 };
  const canceled = factsWith({ cancel, heard: "canceled", reported: ["canceled"] });
  expect(reactionTo(canceled, 0)?.mood).toBe("happy");
  expect(reactionTo(factsWith({ cancel, reported: ["canceled", "completed"] }), 0)).toBeNull();
});

test("Alice is just as pleased with a wrong menu as with a right one", () => {
  const wrong = reactionTo(factsWith({ dishes: [{ result: "wrong" }] }), 0);
  expect(wrong?.mood).toBe("happy");
  expect(wrong).toEqual(reactionTo(factsWith({}), 0));
});
