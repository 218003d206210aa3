/** Learning paths: fetched when somebody looks at them. Only lessons that are built are in them. */
import type { LessonMeta } from "../catalog/lesson-meta.ts";
import type { LearningPath, PathStep } from "./path.ts";

/** A path as it can be walked today. */
export interface WalkablePath extends Omit<LearningPath, "steps"> {
  readonly steps: readonly (Omit<PathStep, "lessons"> & {
    readonly lessons: readonly LessonMeta[];
  })[];
  /** How many of its steps have no lesson yet. */
  readonly missing: number;
}

export async function pathsOf(cards: readonly LessonMeta[]): Promise<readonly WalkablePath[]> {
  const { paths } = await import("./text.ts");
  return paths.map((path) => walkable(path, cards));
}

export function walkable(path: LearningPath, cards: readonly LessonMeta[]): WalkablePath {
  const steps = path.steps
    .map((step) => ({
      ...step,
      lessons: step.lessons.flatMap((id) => cards.find((card) => card.id === id) ?? []),
    }))
    .filter((step) => step.lessons.length > 0);
  return { ...path, steps, missing: path.steps.length - steps.length };
}
