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
 * Returns the lesson to suggest after `lesson`, skipping any that the learner has already finished. The order is that
 * of the chapters, which wraps around. On a learning path, use `stopAfter` instead.
 */
export function lessonAfter(
  lessons: readonly LessonMeta[],
  list: readonly Done[],
  lesson: string,
): LessonMeta | null {
  const order = byChapter(lessons);
  const at = order.findIndex((meta) => meta.id === lesson);
  const ahead = [...order.slice(at + 1), ...order.slice(0, Math.max(0, at))];
  return ahead.find(({ id }) => progressMark(list, id).type !== "done") ?? ahead[0] ?? null;
}
