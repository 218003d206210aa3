/**
 * Loads each lesson's in-depth article, called its deep dive (`reference.mdx`). Each article is bundled separately and
 * fetched on demand.
 */
import type { ComponentType, ElementType } from "react";

/**
 * A compiled MDX file. `components` overrides how HTML elements render and supplies the custom tags that the file
 * uses.
 */
export interface LessonText {
  readonly default: ComponentType<{
    readonly components?: Readonly<Record<string, ElementType>>;
  }>;
}

const found = import.meta.glob<LessonText>("/src/lessons/*/reference.mdx");

/**
 * Returns a function that loads the lesson's in-depth article (`reference.mdx`), or null if there is no such lesson.
 */
export function referenceLoader(lesson: string): (() => Promise<LessonText>) | null {
  return found[`/src/lessons/${lesson}/reference.mdx`] ?? null;
}
