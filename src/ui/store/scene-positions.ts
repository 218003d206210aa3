/** A position in a lesson's scenes. */
import type { SceneLesson } from "../../lessons/catalog/lesson-scenes.ts";

export interface Position {
  /** The 0-based scene index. -1 is the opening card, and the index after the last scene is the closing summary. */
  readonly scene: number;
  readonly part: number;
}

/**
 * Formats a position in a lesson. `2.3` is the third step (beat) of the second scene, `2.3q` is the question after that
 * step, and `end` follows the last scene.
 */
export function formatPosition({ scenes }: SceneLesson, { scene, part }: Position): string {
  if (scene === CARD.scene) return START;
  const parts = scenes[scene]?.parts;
  if (!parts) return END;
  const before = parts.slice(0, part + 1);
  const beats = before.filter(({ type }) => type === "beat").length;
  const questions = part - before.findLastIndex(({ type }) => type === "beat");
  return `${scene + 1}.${beats}${QUESTION.repeat(questions)}`;
}

const QUESTION = "q";
const START = "start";
const END = "end";

/** The position of the opening card, where every lesson starts. */
export const CARD: Position = { scene: -1, part: 0 };

/** Returns whether a scene ends with “Your turn,” which is an exercise or a role-play. */
export function hasTurn({ scenes }: SceneLesson, scene: number): boolean {
  return Boolean(scenes[scene]?.turn ?? scenes[scene]?.rolePlay);
}

/** Returns every position that the lesson visits, in order, from the opening card to the summary. */
function allPositions({ scenes }: SceneLesson): readonly Position[] {
  const visited = scenes.flatMap(({ parts }, scene) =>
    parts.flatMap(({ skipped }, part) => (skipped ? [] : [{ scene, part }])),
  );
  return [CARD, ...visited, { scene: scenes.length, part: 0 }];
}

/** Returns the positions in these scenes, which count from 1. Zero is the opening card, and the summary comes last. */
export function positionsIn(lesson: SceneLesson, scenes: readonly number[]): readonly Position[] {
  return allPositions(lesson).filter(({ scene }) => scenes.includes(scene + 1));
}

/**
 * Returns the position itself, unless the child's track skips it. In that case, returns the nearest part that isn't
 * skipped, preferring one in the same scene and then the earlier one.
 */
export function nearestPosition(lesson: SceneLesson, from: Position): Position {
  const { scenes } = lesson;
  if (!scenes[from.scene]?.parts[from.part]?.skipped) return from;
  const indexOf = ({ scene, part }: Position): number =>
    scenes.slice(0, scene).reduce((sum, { parts }) => sum + parts.length, part);
  const distance = (to: Position): number => Math.abs(indexOf(to) - indexOf(from));
  const visited = allPositions(lesson).filter(({ scene }) => scenes[scene]);
  const sameScene = visited.filter(({ scene }) => scene === from.scene);
  return (
    (sameScene.length > 0 ? sameScene : visited).toSorted((a, b) => distance(a) - distance(b))[0] ??
    CARD
  );
}

/** Returns a scene's 1-based number among the scenes that aren't skipped, and how many of those there are. */
export function countScenes(
  { scenes }: SceneLesson,
  scene: number,
): { readonly number: number; readonly total: number } {
  const told = scenes.filter(({ skipped }) => !skipped);
  return { number: told.indexOf(scenes[scene]!) + 1, total: told.length };
}

/**
 * Returns the step (beat) whose caption is shown at a position, or null outside the scenes. For example, the
 * question `2.3q` shows the caption of `2.3`.
 */
export function beatAt(lesson: SceneLesson, position: Position): string | null {
  const text = formatPosition(lesson, position);
  return text === END || text === START ? null : text.replaceAll(QUESTION, "");
}

/**
 * Returns the next (1) or previous (-1) position in a lesson, or null if there is none. If `playList` is true, it
 * visits only the steps chosen for lectures and their questions. If `scenes` is given, it stays within those.
 */
export function stepFrom(
  lesson: SceneLesson,
  from: Position,
  by: 1 | -1,
  playList: boolean,
  scenes?: readonly number[],
): Position | null {
  const shown = (scenes ? positionsIn(lesson, scenes) : allPositions(lesson)).filter(
    (item) =>
      !playList ||
      item.scene === lesson.scenes.length ||
      lesson.playList.includes(beatAt(lesson, item)!),
  );
  const beyond = shown.filter(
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
