import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { chaptersOf } from "./chapters.ts";
import { lessons } from "./lessons.ts";

test("docs/lessons.md lists its chapters and lessons in the home page's order", () => {
  const guide = readFileSync(new URL("../../../docs/lessons.md", import.meta.url), "utf8");
  const listed = [...guide.split("## All lessons")[1]!.matchAll(/^### (.+)|`#\/([\w-]+)`/gm)].map(
    ([, chapter, id]) => chapter ?? id!,
  );
  const ordered = chaptersOf(lessons).flatMap(({ title, lessons: own }) => [
    title,
    ...own.map(({ id }) => id),
  ]);
  // A new lesson doesn't have to be in the guide yet.
  expect(listed).toEqual(ordered.filter((entry) => listed.includes(entry)));
});
