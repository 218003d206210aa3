/** Compiles each `lesson.md` and `final-challenge.md` at build time. An error fails the build and names the file and the line. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { Plugin } from "vite";
import { LESSON_FILE, LessonError } from "../../src/course/lessons/error.ts";
import { readFinalChallenge } from "../../src/course/lessons/final-challenge.ts";
import { markdown, type Node } from "../../src/course/lessons/markdown.ts";
import { readLesson } from "../../src/course/lessons/parse.ts";
import { runReader, type LessonSource } from "../../src/course/lessons/source.ts";
import type { FinalChallenge } from "../../src/sdk/teaching/final-challenge.ts";
import type { SceneLesson } from "../../src/sdk/teaching/scenes.ts";
import { applyPatch, createPatch } from "./patch.ts";

/** Reads a `lesson.md` file and the `runs` folder next to it. */
export function readLessonSource(file: string, text = readFileSync(file, "utf8")): LessonSource {
  const folder = join(dirname(file), "runs");
  const runs = (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => /^[\w-]+\.txt$/.test(name))
    .toSorted((a, b) => a.localeCompare(b, "en", { numeric: true }))
    .map((name) => [`runs/${name}`, readFileSync(join(folder, name), "utf8")] as const);
  return new Map([[LESSON_FILE, text], ...runs]);
}

/** The latest result for each file. Parsing is slow, and both the build and the tests read each lesson several times. */
const parsed = new Map<string, { readonly source: LessonSource; readonly lesson: SceneLesson }>();

/** Reads and parses a `lesson.md` file. @throws Error that names the file and the line if the lesson is malformed. */
export function readLessonFile(file: string, text = readFileSync(file, "utf8")): SceneLesson {
  const source = readLessonSource(file, text);
  const known = parsed.get(resolve(file));
  if (known && isDeepStrictEqual(known.source, source)) return known.lesson;
  const lesson = namingFile(file, () =>
    readLesson(markdown.parse(text) as Node, runReader(source), "required"),
  );
  parsed.set(resolve(file), { source, lesson });
  return lesson;
}

/** Reads and parses a `final-challenge.md` file. @throws Error that names the file and the line if it's malformed. */
export function readFinalChallengeFile(
  file: string,
  text = readFileSync(file, "utf8"),
): FinalChallenge {
  return namingFile(file, () => readFinalChallenge(markdown.parse(text) as Node));
}

function namingFile<T>(file: string, parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    if (error instanceof LessonError) error.message = `${file}: ${error.message}`;
    throw error;
  }
}

export function lessons(): Plugin {
  return {
    name: "netsplit:lessons",
    enforce: "pre",
    transform: {
      filter: { id: /\/(lesson|final-challenge)\.md$/ },
      handler(text, file) {
        if (!file.endsWith(LESSON_FILE))
          return {
            code: `export default ${JSON.stringify(readFinalChallengeFile(file, text))};`,
            map: null,
          };
        const runs = join(dirname(file), "runs");
        if (existsSync(runs))
          for (const run of readdirSync(runs)) this.addWatchFile(join(runs, run));
        const lesson = readLessonFile(file, text);
        // Only the tests play a hint's wrong attempts and an outcome's example, so a build leaves them out.
        const isBuild = this.environment.mode === "build";
        const json = JSON.stringify(lesson, (key, value) =>
          isBuild && (key === "tries" || key === "example") ? [] : value,
        );
        const { child, ...student } = JSON.parse(json) as SceneLesson;
        const code = `const student = ${JSON.stringify(student)};
          const child = (${applyPatch.toString()})(student, ${JSON.stringify(createPatch(student, child))});
          export default { ...student, child };`;
        // The static pages read the lesson from `meta`, which saves parsing it twice.
        return { code, map: null, meta: { lesson } };
      },
    },
  };
}
