import { expect, test } from "vitest";
import type { PlanOption, PlanQuestion } from "../../../worker/messages/plan.ts";
import { handleValues, optionAfterClick } from "./plan-gestures.ts";

const OPTION: PlanOption = { label: "", help: "", lines: [], cost: 0, icon: null, subjects: [] };

function questionOf(options: readonly Partial<PlanOption>[], isTimed = false): PlanQuestion {
  const complete = options.map((option) => ({ ...OPTION, ...option }));
  return {
    label: "",
    instruction: "",
    firstRound: 0,
    options: complete,
    initial: 0,
    isTimed,
    icon: null,
    handle: "set t",
  };
}

// Each letter is a subject.
test.each([
  ["pick one node", ["a", "b", "c"], "ccba", [2, 2, 1, 0]],
  ["toggle the members of a set", ["", "a", "b", "ab"], "abab", [1, 3, 2, 0]],
  ["step through a node's options", ["a", "a", "a"], "aaa", [1, 2, 0]],
  ["step through them before clearing the node", ["", "a", "a", "b"], "aaaab", [1, 2, 0, 1, 3]],
  ["ignore another question's node", ["", "a"], "z", [null]],
])("clicks %s", (_, options, clicks, expected) => {
  const question = questionOf(options.map((letters) => ({ subjects: letters.split("") })));
  const chosen: (number | null)[] = [];
  for (const subject of clicks)
    chosen.push(optionAfterClick(question, chosen.at(-1) ?? 0, subject));
  expect(chosen).toEqual(expected);
});

test.each([
  ["its setting's values", ["set t 2s", "at 1s set t 50%", "set ttl 3"], [2e6, 0.5, Number.NaN]],
  ["indexes if no script has its setting", ["crash a", "crash b"], [0, 1]],
])("a handle uses %s", (_, scripts, values) => {
  const options = scripts.map((text) => ({ lines: [{ at: null, text }] }));
  expect(handleValues(questionOf(options))).toEqual(values);
});

test("a choice without a label selects nothing", () => {
  expect(optionAfterClick(questionOf([{}, {}]), 0, "")).toBeNull();
});

test("a timed question's handle uses the moves' times", () => {
  const options = [{}, { lines: [{ at: 5, text: "at 5us set t 1" }] }];
  expect(handleValues(questionOf(options, true))).toEqual([Number.NaN, 5]);
});
