/**
 * In which order the chapters stand, what most people come for first, and how they are called. A chapter that is not named here comes after
 * them.
 */
import type { LessonMeta } from "./lesson-meta.ts";

const CHAPTERS: readonly string[] = [
  "Replication and consistency",
  "Consensus and commit",
  "Time and order",
  "Communication",
  "Membership and failure detection",
  "Scaling out",
  "Resilience, operations, security",
  "Emerging topics",
];

/** The lessons chapter by chapter; within one they keep their order. */
export function byChapter(cards: readonly LessonMeta[]): readonly LessonMeta[] {
  const titles = [...new Set(cards.map(({ chapter }) => chapter))];
  const place = (title: string): number => {
    const at = CHAPTERS.indexOf(title);
    return at < 0 ? CHAPTERS.length + titles.indexOf(title) : at;
  };
  return cards.toSorted((a, b) => place(a.chapter) - place(b.chapter));
}
