import { expect, test } from "vitest";
import { lessons } from "../catalog/lessons.ts";
import { paths } from "./text.ts";
import { pathsOf } from "./paths.ts";

test("each path says of each step when it is, what it is called and what to look at", () => {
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

test("all paths are offered, with the lessons that are built", async () => {
  const walked = await pathsOf(lessons);
  expect(walked.map(({ title }) => title)).toEqual(paths.map(({ title }) => title));
});
