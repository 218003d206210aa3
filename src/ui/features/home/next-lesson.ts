import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";
import { byChapter } from "../../../lessons/catalog/chapters.ts";
import { markOf } from "./marks.ts";
import type { Done } from "../../store/progress.ts";

/** The lesson to go on with: one that was begun, else the first that is new and whose prerequisites are not. */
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

/** What to open after a lesson: what builds on it and is new, else the next new one on the map, else what builds on it. */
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
