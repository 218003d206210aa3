import { expect, test } from "vitest";
import { outcomeOf, TRIALS, type Rule } from "./defense.ts";

const leadersUnder = (rule: Rule) => TRIALS.map((trial) => outcomeOf(rule, trial).leader);

test("without a complete rule, the removed server deposes the leader", () => {
  expect(leadersUnder({})).toEqual([null, "n2"]);
  expect(leadersUnder({ action: "Ignore it" })).toEqual([null, "n2"]);
});

test("voting no doesn’t help, because the term does the damage", () => {
  expect(leadersUnder({ action: "Vote no", condition: "if I hear a leader" })[0]).toBeNull();
});

test("voting no gets its own explanation", () => {
  const rule: Rule = { action: "Vote no", condition: "if I hear a leader" };
  expect(outcomeOf(rule, TRIALS[0]).news).toContain("votes no");
});

test("ignoring every higher term blocks real elections too", () => {
  const rule: Rule = { action: "Ignore it", condition: "if its term is higher" };
  expect(leadersUnder(rule)).toEqual(["n1", null]);
});

test("ignoring requests while there’s a leader passes both trials", () => {
  const rule: Rule = { action: "Ignore it", condition: "if I hear a leader" };
  expect(leadersUnder(rule)).toEqual(["n1", "n2"]);
});
