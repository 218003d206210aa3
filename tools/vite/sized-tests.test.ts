import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { findSizedTests } from "./sized-tests.ts";

test("the slow tier includes every lesson, so none loses its 200 seeds", () => {
  const lessonTests = readdirSync("src", { recursive: true, encoding: "utf8" })
    .map((path) => `src/${path.replaceAll("\\", "/")}`)
    .filter((path) => path.endsWith("/meta.ts"))
    .map((path) => path.replace(/meta\.ts$/, "lesson.test.ts"));
  expect(lessonTests).not.toEqual([]);
  expect(findSizedTests()).toEqual(expect.arrayContaining(lessonTests));
});
