import { expect, test } from "vitest";
import { paths } from "./text.ts";

test("every path has a title and summary, and every step has a time, title, and description", () => {
  for (const { id, title, summary, steps } of paths) {
    expect(title, id).not.toBe("");
    expect(summary, id).toMatch(/\.$/);
    for (const step of steps) {
      expect(step.when, id).not.toBe("");
      expect(step.title, id).not.toBe("");
      expect(step.text, step.title).toMatch(/[.?]$/);
    }
  }
});
