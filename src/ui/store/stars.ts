/** Counts a lesson's stars. The learner earns one for each question answered on the first try, and one for each exercise. */
import type { SceneLesson } from "../../lessons/catalog/lesson-scenes.ts";
import { doneIn, type Done } from "./progress.ts";
import type { Position } from "./scene-positions.ts";

export interface Star {
  readonly what: "prediction" | "turn";
  /** The 0-based index of the scene that offers the star. */
  readonly scene: number;
  readonly earned: boolean;
}

/** Returns the ID under which a correct first answer is saved in the learner's progress. */
export function predictionId({ scene, part }: Position): string {
  return `${scene + 1}-${part + 1}`;
}

/** Lists the stars that a track of the lesson `id` offers, in order, and says which ones `done` has earned. */
export function starsOf(id: string, { scenes }: SceneLesson, done: readonly Done[]): Star[] {
  const own = doneIn(done, id);
  return scenes.flatMap(({ parts, turn, rolePlay, skipped }, scene) => {
    const star = (what: Star["what"], key: string): Star => ({
      what,
      scene,
      earned: own.some((entry) => entry.what === what && entry.id === key),
    });
    const questions = parts.flatMap((one, part) =>
      one.type === "question" && !one.skipped
        ? [star("prediction", predictionId({ scene, part }))]
        : [],
    );
    return skipped
      ? []
      : [...questions, ...((turn ?? rolePlay) ? [star("turn", String(scene + 1))] : [])];
  });
}
