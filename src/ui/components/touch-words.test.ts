import { expect, test } from "vitest";
import { withTouchVerbs } from "./touch-words.ts";

test("mouse verbs become touch verbs", () => {
  expect(withTouchVerbs("Click a node, or right-click it.")).toBe("Tap a node, or long-press it.");
});

test("links and longer words are left alone", () => {
  const html = '<a href="https://example.com/click">ClickHouse</a> counts clicks.';
  expect(withTouchVerbs(html)).toBe(html);
});

test("a story's sound effect isn't an instruction", () => {
  expect(withTouchVerbs("Click! The lock opens. Now click!")).toBe(
    "Click! The lock opens. Now tap!",
  );
});
