import { describe, expect, test } from "vitest";
import type { SearchChoices } from "../../store/counterexample-search.ts";
import { FAULT_BUDGETS, describeFaultBudget } from "./fault-budgets.ts";
import { readNumbers } from "./numbers.ts";

const NONE = Object.fromEntries(
  FAULT_BUDGETS.map(({ key }) => [key, 0]),
) as unknown as SearchChoices["allowance"];
const CHOICES: SearchChoices = {
  from: "start",
  allowance: { ...NONE, crashes: 4 },
  method: "both",
  seconds: 60,
  seed: 1,
};

describe("the search form's number fields", () => {
  test("edited fields override the current values, and the rest are kept", () => {
    expect(readNumbers(CHOICES, { cuts: " 2 ", seed: "0", seconds: "1.5" })).toEqual({
      allowance: { ...CHOICES.allowance, cuts: 2 },
      seconds: 1.5,
      seed: 0,
    });
    expect(readNumbers(CHOICES, {})).toEqual({
      allowance: CHOICES.allowance,
      seconds: 60,
      seed: 1,
    });
  });

  test.each([
    [{ crashes: "many" }, "Crashes: “many” isn’t a whole number"],
    [{ drops: "" }, "Lost messages: “” isn’t a whole number"],
    [{ fires: "1.5" }, "Early timers: “1.5” isn’t a whole number"],
    [{ seconds: "0" }, "Time limit: “0” isn’t valid"],
    [{ seconds: "-3" }, "Time limit: “-3” isn’t valid"],
    [{ seconds: "9999999" }, "Enter 1 to 3600"],
    [{ seconds: " " }, "isn’t valid"],
    [{ seed: "-1" }, "Seed: “-1” isn’t valid"],
    [{ seed: "seven" }, "Seed: “seven” isn’t valid"],
    [{ seed: "12345678901234567890123" }, "“12345678901234567890…” isn’t valid"],
  ])("%j is rejected with a message that names the field", (draft, message) => {
    expect(readNumbers(CHOICES, draft)).toContain(message);
  });
});

test("a fault budget's description omits faults with a limit of 0", () => {
  expect(describeFaultBudget(NONE)).toBe("no faults or extra requests");
  expect(describeFaultBudget({ ...NONE, crashes: 1 })).toBe("at most 1 crash");
  expect(describeFaultBudget({ ...NONE, crashes: 1, cuts: 2, fires: 3 })).toBe(
    "at most 1 crash, 2 cuts, and 3 early timers",
  );
});
