import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";

/** A lesson that matches a search. */
export interface Found {
  readonly card: LessonMeta;
  /** The glossary terms that matched. Empty if the lesson's metadata alone matched. */
  readonly because: readonly string[];
}

/**
 * Returns the lessons whose metadata or glossary terms contain every search word, in their original order.
 *
 * @param terms returns the names of a lesson's glossary terms
 */
export function found(
  cards: readonly LessonMeta[],
  words: string,
  terms: (lesson: string) => readonly string[],
): readonly Found[] {
  const wanted = words.toLowerCase().split(/\s+/).filter(Boolean);
  return cards.flatMap((card) => {
    const said = [card.id, card.title, card.chapter, card.summary, ...card.realWorld]
      .join(" ")
      .toLowerCase();
    const rest = wanted.filter((word) => !said.includes(word));
    const meant = terms(card.id);
    const because = meant.filter((term) => rest.some((word) => term.toLowerCase().includes(word)));
    const all = rest.every((word) => because.some((term) => term.toLowerCase().includes(word)));
    return all ? [{ card, because: [...new Set(because)].slice(0, 4) }] : [];
  });
}
