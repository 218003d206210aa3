import { expect, test } from "vitest";
import { parsePrompts } from "./text.ts";

test("a prompt must belong to one of the exercise's tools", () => {
  expect(parsePrompts("cut = Click a road.", 3, ["cut"])).toEqual([
    { tool: "cut", text: "Click a road." },
  ]);
  expect(() => parsePrompts("crash = Click a truck.", 3, ["cut", "heal"])).toThrow(
    "no tool “crash”; it has cut, heal",
  );
});
