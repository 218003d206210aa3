import { expect, test } from "vitest";
import { lessons } from "../catalog/lessons.ts";
import { paths } from "./text.ts";
import { loadPaths } from "./paths.ts";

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

test("every path is available with the current lessons", async () => {
  const resolved = await loadPaths(lessons);
  expect(resolved.map(({ title }) => title)).toEqual(paths.map(({ title }) => title));
});
