/** Tests the list of lessons. The requirements for each lesson are in `testing/`, and each lesson's folder runs them. */
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { lessons } from "./catalog/lessons.ts";

const SHARED_FOLDERS = ["catalog", "glossary", "paths", "playground", "testing"];
const here = new URL(".", import.meta.url);
const folders = readdirSync(here, { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && !SHARED_FOLDERS.includes(entry.name))
  .map(({ name }) => name);

test("every folder is a lesson in the catalog", () => {
  expect(lessons.map(({ id }) => id).toSorted()).toEqual(folders.toSorted());
});

test.each(folders)("%s has the standard lesson tests", (folder) => {
  expect(readdirSync(new URL(`${folder}/`, here))).toContain("lesson.test.ts");
});
