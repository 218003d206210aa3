/** Loads the learning paths on demand and leaves out lessons that don't exist yet. */
import type { LessonMeta } from "../catalog/lesson-meta.ts";
import type { LearningPath, PathStep } from "./path.ts";

/** A learning path whose lesson IDs have been resolved against the catalog. */
export interface WalkablePath extends Omit<LearningPath, "steps"> {
  readonly steps: readonly (Omit<PathStep, "lessons"> & {
    readonly lessons: readonly LessonMeta[];
  })[];
  /** The number of steps that were left out because none of their lessons exists yet. */
  readonly missing: number;
}

export async function pathsOf(catalog: readonly LessonMeta[]): Promise<readonly WalkablePath[]> {
  const { paths } = await import("./text.ts");
  return paths.map((path) => walkable(path, catalog));
}

export function walkable(path: LearningPath, catalog: readonly LessonMeta[]): WalkablePath {
  const steps = path.steps
    .map((step) => ({
      ...step,
      lessons: step.lessons.flatMap((id) => catalog.find((lesson) => lesson.id === id) ?? []),
    }))
    .filter((step) => step.lessons.length > 0);
  return { ...path, steps, missing: path.steps.length - steps.length };
}
