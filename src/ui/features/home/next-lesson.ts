import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";
import { byChapter } from "../../../lessons/catalog/chapters.ts";
import { followedPath } from "./followed-path.ts";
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
 * of the learning path, which ends with null. If `lesson` isn't on the path, it's the chapter order, which wraps around.
 *
 * @param path the lesson IDs of the learning path that the learner came from
 */
export function lessonAfter(
  lessons: readonly LessonMeta[],
  list: readonly Done[],
  lesson: string,
  path: readonly string[] = followedPath(),
): LessonMeta | null {
  const onPath = path.includes(lesson);
  const order = onPath
    ? path.flatMap((id) => lessons.find((meta) => meta.id === id) ?? [])
    : byChapter(lessons);
  const at = order.findIndex((meta) => meta.id === lesson);
  const ahead = [...order.slice(at + 1), ...(onPath ? [] : order.slice(0, Math.max(0, at)))];
  return ahead.find(({ id }) => progressMark(list, id).type !== "done") ?? ahead[0] ?? null;
}
