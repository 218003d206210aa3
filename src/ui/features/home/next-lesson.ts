import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";
import { byChapter } from "../../../lessons/catalog/chapters.ts";
import { progressMark } from "./marks.ts";
import type { Done } from "../../store/progress.ts";

/**
 * Returns the lesson to continue with. That's the last lesson in progress, if any. Otherwise, it's the first unopened
 * lesson whose prerequisites have all been started.
 */
export function nextLesson(
  lessons: readonly LessonMeta[],
  list: readonly Done[],
): LessonMeta | null {
  const status = (id: string) => progressMark(list, id).type;
  const known = new Set(lessons.map((lesson) => lesson.id));
  const ready = (lesson: LessonMeta) =>
    lesson.prerequisites.every((id) => !known.has(id) || status(id) !== "new");
  return (
    lessons.findLast((lesson) => status(lesson.id) === "begun") ??
    lessons.find((lesson) => status(lesson.id) === "new" && ready(lesson)) ??
    lessons.find((lesson) => status(lesson.id) === "new") ??
    lessons[0] ??
    null
  );
}

/**
 * Returns the lesson to suggest after `lesson`. In order of preference, that is:
 * 1. An unopened lesson that has `lesson` as a prerequisite.
 * 2. The next unopened lesson.
 * 3. Any lesson that has `lesson` as a prerequisite.
 * 4. The next lesson.
 */
export function lessonAfter(
  lessons: readonly LessonMeta[],
  list: readonly Done[],
  lesson: string,
): LessonMeta | null {
  const map = byChapter(lessons);
  const at = map.findIndex((meta) => meta.id === lesson);
  const others = [...map.slice(at + 1), ...map.slice(0, Math.max(0, at))];
  const builds = others.filter((meta) => meta.prerequisites.includes(lesson));
  const fresh = (lesson: LessonMeta) => progressMark(list, lesson.id).type === "new";
  return builds.find(fresh) ?? others.find(fresh) ?? builds[0] ?? others[0] ?? null;
}
