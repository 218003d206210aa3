/** The contract for a type of problem, and the helpers that graders share. */
import type { Random } from "./random.ts";
import type { Draft, Grade, Mark } from "./problem.ts";

/** Each type's `generator.ts` exports one of these as `generator`. Both functions are pure. */
export interface Generator<Question, Answer> {
  /** `lesson` is the one of the type's lessons that the problem should fit. The seed determines it. */
  generate(random: Random, lesson: string): Draft<Question, Answer>;
  /** Grades an answer that the type's schema has accepted. The answer may be unfinished. */
  grade(problem: Draft<Question, Answer>, answer: Answer): Grade;
}

/** The most mistakes that feedback spells out. The picture marks all of them. */
const MAX_EXPLAINED = 3;

/** One part of an answer. */
export interface Part {
  /** The ID under which the picture looks up the part's mark. */
  readonly id: string;
  readonly mark: Mark;
  /** A sentence that says what's wrong. It's used only if the mark is `wrong`. */
  readonly mistake?: string;
  /** The part's weight in the score. The default is 1. */
  readonly weight?: number;
}

export const markOf = (isRight: boolean): Mark => (isRight ? "right" : "wrong");

/** Grades an answer by the fraction of its parts that aren't wrong. `praise` follows “Right.” for a perfect answer. */
export function gradeParts(parts: readonly Part[], praise: string): Grade {
  const weigh = (some: readonly Part[]): number =>
    some.reduce((sum, { weight = 1 }) => sum + weight, 0);
  const wrong = parts.filter(({ mark }) => mark === "wrong");
  const score = 1 - weigh(wrong) / weigh(parts);
  const mistakes = [...new Set(wrong.flatMap(({ mistake }) => mistake ?? []))];
  const sentences =
    wrong.length === 0
      ? ["Right.", praise]
      : [score > 0 ? "Not quite." : "No.", ...mistakes.slice(0, MAX_EXPLAINED)];
  return {
    score,
    feedback: sentences.join(" ").trim(),
    marks: Object.fromEntries(parts.map(({ id, mark }) => [id, mark])),
  };
}
