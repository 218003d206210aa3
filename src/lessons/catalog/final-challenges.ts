/** Loads the lessons' final challenges. Every `final-challenge.md` is a separate chunk. */
import type { FinalChallenge } from "../../sdk/teaching/final-challenge.ts";

const found = import.meta.glob<FinalChallenge>("/src/lessons/*/final-challenge.md", {
  import: "default",
});

/** Returns a function that loads the lesson's final challenge, or null if the lesson has none. */
export function finalChallengeLoader(lesson: string): (() => Promise<FinalChallenge>) | null {
  return found[`/src/lessons/${lesson}/final-challenge.md`] ?? null;
}
