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
  ToyOutcome,
  SceneLesson,
  ScenePart,
  Comparison,
  Exercise,
} from "../../sdk/teaching/scenes.ts";

interface LessonModule {
  readonly default: SceneLesson;
  /** The loader of each drawing, by a path such as `./valley.tsx`. Only the page has it (`tools/vite/drawings.ts`). */
  readonly drawings: Readonly<Record<string, () => Promise<unknown>>>;
}

const found = import.meta.glob<LessonModule>("/src/lessons/*/lesson.md");

/** Returns a function that loads the lesson's scenes, or null if the lesson has none. */
export function scenesLoader(lesson: string): (() => Promise<SceneLesson>) | null {
  const load = found[`/src/lessons/${lesson}/lesson.md`];
  return load ? async () => (await load()).default : null;
}

/** Returns the loader of each of a lesson's drawings, by a name such as `two-generals/valley`. */
export async function drawingLoadersOf(
  lesson: string,
): Promise<Map<string, () => Promise<unknown>>> {
  const file = await found[`/src/lessons/${lesson}/lesson.md`]?.();
  return new Map(
    Object.entries(file?.drawings ?? {}).map(([path, load]) => [lesson + path.slice(1, -4), load]),
  );
}
