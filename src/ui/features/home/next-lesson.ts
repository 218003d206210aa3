import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";
import { byChapter } from "../../../lessons/catalog/chapters.ts";
import { markOf } from "./marks.ts";
import type { Done } from "../../store/progress.ts";

/**
 * Returns the lesson to continue with: the last one in progress, or else the first new one whose prerequisites have
 * all been started.
 */
export function nextLesson(cards: readonly LessonMeta[], list: readonly Done[]): LessonMeta | null {
  const is = (id: string) => markOf(list, id).type;
  const known = new Set(cards.map((card) => card.id));
  const ready = (card: LessonMeta) =>
    card.prerequisites.every((id) => !known.has(id) || is(id) !== "new");
  return (
    cards.findLast((card) => is(card.id) === "begun") ??
    cards.find((card) => is(card.id) === "new" && ready(card)) ??
    cards.find((card) => is(card.id) === "new") ??
    cards[0] ??
    null
  );
}

/**
 * Returns the lesson to suggest after `lesson`. Prefers a new lesson that builds on it, then the next new lesson on
 * the map, then any lesson that builds on it.
 */
export function lessonAfter(
  cards: readonly LessonMeta[],
  list: readonly Done[],
  lesson: string,
): LessonMeta | null {
  const map = byChapter(cards);
  const at = map.findIndex((card) => card.id === lesson);
  const others = [...map.slice(at + 1), ...map.slice(0, Math.max(0, at))];
  const builds = others.filter((card) => card.prerequisites.includes(lesson));
  const fresh = (card: LessonMeta) => markOf(list, card.id).type === "new";
  return builds.find(fresh) ?? others.find(fresh) ?? builds[0] ?? others[0] ?? null;
}
