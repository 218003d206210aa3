/**
 * The lesson catalog, with one entry per folder in `src/lessons`. The metadata is small, so it is bundled with the
 * page.
 */
import type { LessonMeta } from "./lesson-meta.ts";

const found = import.meta.glob<LessonMeta>("/src/lessons/*/meta.ts", {
  eager: true,
  import: "default",
});

/**
 * All lessons, sorted so that each one comes after its prerequisites. Among lessons at the same depth in the
 * prerequisite graph, those that more lessons depend on come first.
 */
export const lessons: readonly LessonMeta[] = sortByPrerequisites(Object.values(found));

export function findLesson(id: string): LessonMeta | null {
  return lessons.find((lesson) => lesson.id === id) ?? null;
}

function sortByPrerequisites(all: readonly LessonMeta[]): readonly LessonMeta[] {
  const depth = (lesson: LessonMeta, seen: readonly string[]): number =>
    1 +
    Math.max(
      0,
      ...lesson.prerequisites
        .filter((id) => !seen.includes(id))
        .map((id) => all.find((candidate) => candidate.id === id))
        .filter((meta) => meta !== undefined)
        .map((meta) => depth(meta, [...seen, lesson.id])),
    );
  const countDependents = ({ id }: LessonMeta): number =>
    all.filter(({ prerequisites }) => prerequisites.includes(id)).length;
  return all
    .map((lesson) => ({ lesson, level: depth(lesson, []), dependents: countDependents(lesson) }))
    .sort(
      (a, b) =>
        a.level - b.level ||
        b.dependents - a.dependents ||
        a.lesson.title.localeCompare(b.lesson.title, "en"),
    )
    .map(({ lesson }) => lesson);
}
