/** The lessons that are written as scenes: each is a chunk of its own, fetched when it is opened. */
import type { SceneLesson } from "../../sdk/teaching/scenes.ts";

export type {
  Beat,
  Html,
  LessonScene,
  Light,
  Question,
  SceneLesson,
  ScenePart,
  Exercise,
} from "../../sdk/teaching/scenes.ts";

const found = import.meta.glob<SceneLesson>("/src/lessons/*/lesson.md", { import: "default" });

/** Fetches a lesson's scenes; null when it has none. */
export function scenesOf(lesson: string): (() => Promise<SceneLesson>) | null {
  return found[`/src/lessons/${lesson}/lesson.md`] ?? null;
}
