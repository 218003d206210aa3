import { expect, test } from "vitest";
import { knowsPandaOwner, outcomeOf } from "./dinner.ts";

const FED = { city: "Lima", isSaved: true, dinner: "Lima" };

test.each([
  ["an ordinary dinner", FED, false, undefined],
  ["a rescued dinner", FED, true, "good"],
  ["a write in flight", { ...FED, isSaved: false, dinner: "Rome" }, true, undefined],
  ["a lost write", { ...FED, dinner: "Rome" }, false, "bad"],
  ["an unreachable row", { ...FED, isStranded: true }, true, "bad"],
])("%s gets the right outcome", (_, panda, wasAtRisk, expected) => {
  expect(outcomeOf(panda, wasAtRisk)).toBe(expected);
});

test.each([
  ["250–499", true],
  ["75–249", false],
])("a cache with %s can find the panda: %s", (range, expected) => {
  expect(knowsPandaOwner([{ range, owner: "s2" }])).toBe(expected);
});
