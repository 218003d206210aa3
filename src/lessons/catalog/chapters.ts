/**
 * Defines the order in which chapters are displayed, most popular first. Chapters missing from `CHAPTERS` come last.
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

/** Sorts lessons by chapter, preserving their order within each chapter. */
export function byChapter(lessons: readonly LessonMeta[]): readonly LessonMeta[] {
  const titles = [...new Set(lessons.map(({ chapter }) => chapter))];
  const rank = (title: string): number => {
    const at = CHAPTERS.indexOf(title);
    return at < 0 ? CHAPTERS.length + titles.indexOf(title) : at;
  };
  return lessons.toSorted((a, b) => rank(a.chapter) - rank(b.chapter));
}
