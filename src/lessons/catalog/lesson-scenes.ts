/** Loads each lesson's scenes. Every `lesson.md` is a separate chunk, fetched when the lesson is opened. */
import type { SceneLesson } from "../../sdk/teaching/scenes.ts";

export type {
  Beat,
  Decision,
  Html,
  LessonScene,
  Highlight,
  Opening,
  PseudocodeLine,
  Question,
  ResultSource,
  RolePlay,
  Slider,
  SceneLesson,
  ScenePart,
  Exercise,
} from "../../sdk/teaching/scenes.ts";

const found = import.meta.glob<SceneLesson>("/src/lessons/*/lesson.md", { import: "default" });

/** Returns a function that loads the lesson's scenes, or null if the lesson has none. */
export function scenesLoader(lesson: string): (() => Promise<SceneLesson>) | null {
  return found[`/src/lessons/${lesson}/lesson.md`] ?? null;
}
