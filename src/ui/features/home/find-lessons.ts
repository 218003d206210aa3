import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";

/** A lesson that was found. */
export interface Found {
  readonly card: LessonMeta;
  /** Terms for whose sake it was found; none when its card already says it. */
  readonly because: readonly string[];
}

/** The lessons in whose card or terms all words occur, in the order given. @param terms the names of a lesson's terms */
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
