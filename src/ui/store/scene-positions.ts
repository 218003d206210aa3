/** A position in a lesson's scenes. */
import type { SceneLesson } from "../../lessons/catalog/lesson-scenes.ts";

export interface Position {
  /** The 0-based scene index. The index after the last scene is the lesson's closing summary. */
  readonly scene: number;
  readonly part: number;
}

/**
 * Formats a position in a lesson. `2.3` is the third step (beat) of the second scene, `2.3q` is the question after that
 * step, and `end` follows the last scene.
 */
export function formatPosition({ scenes }: SceneLesson, { scene, part }: Position): string {
  const parts = scenes[scene]?.parts;
  if (!parts) return END;
  const before = parts.slice(0, part + 1);
  const beats = before.filter(({ type }) => type === "beat").length;
  const questions = part - before.findLastIndex(({ type }) => type === "beat");
  return `${scene + 1}.${beats}${QUESTION.repeat(questions)}`;
}

const QUESTION = "q";
const END = "end";

/**
 * Returns the step (beat) whose caption is shown at a position, or null at the end of the lesson. For example, the
 * question `2.3q` shows the caption of `2.3`.
 */
export function beatAt(lesson: SceneLesson, position: Position): string | null {
  const text = formatPosition(lesson, position);
  return text === END ? null : text.replaceAll(QUESTION, "");
}

/**
 * Returns the next (1) or previous (-1) position in a lesson, or null if there is none. If `playList` is true, it
 * visits only the steps chosen for lectures and their questions.
 */
export function stepFrom(
  lesson: SceneLesson,
  from: Position,
  by: 1 | -1,
  playList: boolean,
): Position | null {
  const all = lesson.scenes.flatMap(({ parts }, scene) =>
    parts.map((_, part) => ({ scene, part })),
  );
  const shown = playList
    ? all.filter((item) => lesson.playList.includes(beatAt(lesson, item)!))
    : all;
  const beyond = [...shown, { scene: lesson.scenes.length, part: 0 }].filter(
    ({ scene, part }) => Math.sign(scene - from.scene || part - from.part) === by,
  );
  return beyond.at(by === 1 ? 0 : -1) ?? null;
}

/**
 * Parses a position such as `2.3` (scene 2, step 3). Returns null if the scene doesn't exist. If the scene has no such
 * step, returns the start of the scene.
 */
export function positionOf(lesson: SceneLesson, text: string): Position | null {
  if (text === END) return { scene: lesson.scenes.length, part: 0 };
  const scene = lesson.scenes.findIndex((_, i) => i === Number.parseInt(text) - 1);
  const parts = lesson.scenes[scene]?.parts ?? [];
  const part = parts.findIndex((_, i) => formatPosition(lesson, { scene, part: i }) === text);
  return scene < 0 ? null : { scene, part: Math.max(0, part) };
}
