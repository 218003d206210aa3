/** The long texts for experts: each is a chunk of its own, fetched when it is read. */
import type { ComponentType, ElementType } from "react";

/** A compiled text. `components` says how its elements are drawn, and supplies those it names itself. */
export interface LessonText {
  readonly default: ComponentType<{
    readonly components?: Readonly<Record<string, ElementType>>;
  }>;
}

const found = import.meta.glob<LessonText>("/src/lessons/*/reference.mdx");

/** Fetches the reference for experts about a lesson; null when there is no such lesson. */
export function referenceOf(lesson: string): (() => Promise<LessonText>) | null {
  return found[`/src/lessons/${lesson}/reference.mdx`] ?? null;
}
