import { expect, test } from "vitest";
import { withoutPraise } from "./without-praise.ts";

test.each([
  ["Right. Park was acknowledged.", "Park was acknowledged."],
  ["Right. <code>n1</code> is right.", "<code>n1</code> is right."],
  ["Right. n1 has it.", "n1 has it."],
  ["Yes! Mia is at the park.", "Mia is at the park."],
  ["That’s right. Nothing gets past.", "Nothing gets past."],
  ["Yes, that’s the rule.", "That’s the rule."],
  ["Right after the write, it’s stale.", "Right after the write, it’s stale."],
])("“%s” becomes “%s”", (reply, expected) => {
  expect(withoutPraise(`<p>${reply}</p>`)).toBe(`<p>${expected}</p>`);
});
