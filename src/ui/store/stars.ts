/** Counts a lesson's stars. Each is for a question answered on the first try, a puzzle, a toy's goals, or an exercise. */
import type { Beat, LessonScene, ScenePart } from "../../lessons/catalog/lesson-scenes.ts";
import { doneIn, type Done } from "./progress.ts";
import type { Position } from "./scene-positions.ts";

export interface Star {
  readonly what: "prediction" | "puzzle" | "experiment" | "turn";
  /** The 0-based index of the scene that offers the star. */
  readonly scene: number;
  readonly earned: boolean;
}

/** Returns the ID under which a correct first answer is saved in the learner's progress. */
export function predictionId({ scene, part }: Position): string {
  return `${scene + 1}-${part + 1}`;
}

/** What a scene's stars depend on. */
interface StarredScene extends Pick<LessonScene, "turn" | "rolePlay" | "skipped"> {
  readonly parts: readonly (Pick<ScenePart, "type" | "skipped"> &
    Pick<Beat, "outcomes" | "isPuzzle">)[];
}

/** Lists the stars that a track of the lesson `id` offers, in order, and says which ones `done` has earned. */
export function starsOf(
  id: string,
  { scenes }: { readonly scenes: readonly StarredScene[] },
  done: readonly Done[],
): Star[] {
  const own = doneIn(done, id);
  return scenes.flatMap(({ parts, turn, rolePlay, skipped }, scene) => {
    if (skipped) return [];
    const questions = [...parts.keys()].filter((part) => parts[part]!.type === "question");
    // A new version of the lesson can add or remove steps, so a saved star goes to its scene's nearest question. A tie
    // goes to the later one, because steps are added more often than they're removed.
    const answered = own
      .filter((entry) => entry.what === "prediction" && entry.id.startsWith(`${scene + 1}-`))
      .map((entry) => Number(entry.id.split("-")[1]) - 1)
      .map(
        (saved) =>
          questions.toSorted((a, b) => Math.abs(a - saved) - Math.abs(b - saved) || b - a)[0],
      );
    const stars = questions
      .filter((part) => !parts[part]!.skipped)
      .map((part): Star => ({ what: "prediction", scene, earned: answered.includes(part) }));
    const offer = (what: Star["what"]): void => {
      const earned = own.some((entry) => entry.what === what && entry.id === String(scene + 1));
      stars.push({ what, scene, earned });
    };
    if (parts.some(({ isPuzzle }) => isPuzzle)) offer("puzzle");
    if (parts.at(-1)?.outcomes) offer("experiment");
    if (turn ?? rolePlay) offer("turn");
    return stars;
  });
}
