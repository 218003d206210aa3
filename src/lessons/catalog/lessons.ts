/**
 * The lesson catalog, with one entry per folder in `src/lessons`. The metadata is small, so it is bundled with the
 * page.
 */
import type { LessonMeta } from "./lesson-meta.ts";

const found = import.meta.glob<LessonMeta>("/src/lessons/*/meta.ts", {
  eager: true,
  import: "default",
});

/** All lessons, each after its prerequisites. At the same depth, those that more lessons depend on come first. */
export const lessons: readonly LessonMeta[] = inOrder(Object.values(found));

export function lessonOf(id: string): LessonMeta | null {
  return lessons.find((card) => card.id === id) ?? null;
}

/** Returns the lessons grouped by chapter, in catalog order. */
export function chapters(): readonly {
  readonly title: string;
  readonly lessons: readonly LessonMeta[];
}[] {
  const titles = [...new Set(lessons.map((card) => card.chapter))];
  return titles.map((title) => ({
    title,
    lessons: lessons.filter((card) => card.chapter === title),
  }));
}

function inOrder(cards: readonly LessonMeta[]): readonly LessonMeta[] {
  const depth = (card: LessonMeta, seen: readonly string[]): number =>
    1 +
    Math.max(
      0,
      ...card.prerequisites
        .filter((id) => !seen.includes(id))
        .map((id) => cards.find((candidate) => candidate.id === id))
        .filter((meta) => meta !== undefined)
        .map((meta) => depth(meta, [...seen, card.id])),
    );
  const carries = ({ id }: LessonMeta): number =>
    cards.filter(({ prerequisites }) => prerequisites.includes(id)).length;
  return cards
    .map((card) => ({ card, deep: depth(card, []), carried: carries(card) }))
    .sort(
      (a, b) =>
        a.deep - b.deep || b.carried - a.carried || a.card.title.localeCompare(b.card.title, "en"),
    )
    .map(({ card }) => card);
}
