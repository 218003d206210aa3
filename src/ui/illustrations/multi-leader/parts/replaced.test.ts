import { expect, test } from "vitest";
import { moodWhenReplaced } from "./mood.ts";

test("a traveler whose trip was replaced is happy only after reading the new plan", () => {
  expect(moodWhenReplaced("Oslo", "done")).toBe("neutral");
  expect(moodWhenReplaced("Oslo", "I see Oslo")).toBe("neutral");
  expect(moodWhenReplaced("Oslo", "I see Paris")).toBe("happy");
});
