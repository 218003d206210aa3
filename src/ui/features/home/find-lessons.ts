import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";

/** A lesson that matches a search. */
export interface LessonMatch {
  readonly lesson: LessonMeta;
  /** The glossary terms that matched. Empty if the lesson's metadata alone matched. */
  readonly matchedTerms: readonly string[];
}

/**
 * Returns the lessons whose metadata or glossary terms contain every search word, in their original order.
 *
 * @param terms returns the names of a lesson's glossary terms
 */
export function findLessons(
  lessons: readonly LessonMeta[],
  words: string,
  terms: (lesson: string) => readonly string[],
): readonly LessonMatch[] {
  const wanted = words.toLowerCase().split(/\s+/).filter(Boolean);
  return lessons.flatMap((lesson) => {
    const text = [lesson.id, lesson.title, lesson.chapter, lesson.summary, ...lesson.realWorld]
      .join(" ")
      .toLowerCase();
    const rest = wanted.filter((word) => !text.includes(word));
    const lessonTerms = terms(lesson.id);
    const matchedTerms = lessonTerms.filter((term) =>
      rest.some((word) => term.toLowerCase().includes(word)),
    );
    const all = rest.every((word) =>
      matchedTerms.some((term) => term.toLowerCase().includes(word)),
    );
    return all ? [{ lesson, matchedTerms: [...new Set(matchedTerms)].slice(0, 4) }] : [];
  });
}
