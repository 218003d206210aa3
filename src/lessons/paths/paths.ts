/** Loads the learning paths on demand and leaves out lessons that don't exist yet. */
import type { LessonMeta } from "../catalog/lesson-meta.ts";
import type { LearningPath, PathStep } from "./path.ts";

/** A learning path whose lesson IDs have been resolved against the catalog. */
export interface ResolvedPath extends Omit<LearningPath, "steps"> {
  readonly steps: readonly (Omit<PathStep, "lessons"> & {
    readonly lessons: readonly LessonMeta[];
  })[];
  /** The number of steps that were left out because none of their lessons exists yet. */
  readonly missing: number;
}

export async function loadPaths(catalog: readonly LessonMeta[]): Promise<readonly ResolvedPath[]> {
  const { paths } = await import("./text.ts");
  return paths.map((path) => resolvePath(path, catalog));
}

export function resolvePath(path: LearningPath, catalog: readonly LessonMeta[]): ResolvedPath {
  const steps = path.steps
    .map((step) => ({
      ...step,
      lessons: step.lessons.flatMap((id) => catalog.find((lesson) => lesson.id === id) ?? []),
    }))
    .filter((step) => step.lessons.length > 0);
  return { ...path, steps, missing: path.steps.length - steps.length };
}
