import type { LessonScene, Question } from "../../sdk/teaching/scenes.ts";

/** A position can be correct this many more times than another. A smaller limit would make the next one predictable. */
const MAX_LEAD = 3;

/** Moves correct answers away from a position that has had too many, so that always picking it doesn't pay. */
export function spreadAnswers(scenes: readonly LessonScene[]): LessonScene[] {
  const earlier: number[] = [];
  const spread = (question: Question): Question => {
    const { answers } = question;
    const uses = answers.map((_, i) => earlier.filter((position) => position === i).length);
    const fewest = Math.min(...uses);
    const from = answers.findIndex(({ right }) => right);
    const to = uses[from]! - fewest < MAX_LEAD ? from : uses.indexOf(fewest);
    earlier.push(to);
    return { ...question, answers: answers.with(from, answers[to]!).with(to, answers[from]!) };
  };
  return scenes.map((scene) => ({
    ...scene,
    parts: scene.parts.map((part) =>
      part.type === "question" && !part.skipped ? spread(part) : part,
    ),
  }));
}
