import { readdirSync, readFileSync } from "node:fs";
import { formatLessonFile } from "../../src/course/lessons/source.ts";
import { linkTo } from "./custom-link.ts";

/** Returns a link to a copy of a lesson in which every match of a pattern is replaced. */
export function editedLesson(lesson: string, pattern: RegExp, replacement: string): string {
  const folder = `src/lessons/${lesson}`;
  const paths = ["lesson.md", ...readdirSync(`${folder}/runs`).map((name) => `runs/${name}`)];
  const read = (path: string): string =>
    readFileSync(`${folder}/${path}`, "utf8").replaceAll(pattern, replacement);
  return linkTo(formatLessonFile(new Map(paths.map((path) => [path, read(path)]))));
}

/** Returns a link to a copy of the CAP lesson that has its first exercise on the canvas. */
export const capOnCanvas = (): string =>
  editedLesson("cap", /(`ends \S+`) `show introduction`/g, "$1 `show stage`");
