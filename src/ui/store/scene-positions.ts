/** Places in a lesson's scenes, as addresses name them. */
import type { SceneLesson } from "../../lessons/catalog/lesson-scenes.ts";

export interface Position {
  /** Counted from 0; behind the last one stands what is to be remembered. */
  readonly scene: number;
  readonly part: number;
}

/**
 * A place in a lesson as links and lectures write it: `2.3` is the third beat of the second scene, `2.3q` the question behind it. Behind
 * the last scene is `end`.
 */
export function placeText({ scenes }: SceneLesson, { scene, part }: Position): string {
  const parts = scenes[scene]?.parts;
  if (!parts) return END;
  const before = parts.slice(0, part + 1);
  const beats = before.filter(({ type }) => type === "beat").length;
  const questions = part - before.findLastIndex(({ type }) => type === "beat");
  return `${scene + 1}.${beats}${QUESTION.repeat(questions)}`;
}

const QUESTION = "q";
const END = "end";

/** The beat whose caption stands at a position, as `2.3`; null at the lesson's end. */
export function beatAt(lesson: SceneLesson, position: Position): string | null {
  const place = placeText(lesson, position);
  return place === END ? null : place.replaceAll(QUESTION, "");
}

/** The position after (1) or before (-1) another; null where there is none. A question is on the play list when its beat is. */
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

/** Where a place is; null when the lesson has none like it. */
export function positionOf(lesson: SceneLesson, text: string): Position | null {
  if (text === END) return { scene: lesson.scenes.length, part: 0 };
  const scene = lesson.scenes.findIndex((_, i) => i === Number.parseInt(text) - 1);
  const parts = lesson.scenes[scene]?.parts ?? [];
  const part = parts.findIndex((_, i) => placeText(lesson, { scene, part: i }) === text);
  return scene < 0 ? null : { scene, part: Math.max(0, part) };
}
