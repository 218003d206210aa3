/** Chooses which version of a text to show at each reading level: five-year-old, student, or expert. */
import type { LeveledText } from "../../sdk/teaching/lab-guide.ts";
import type { Level } from "../../sdk/teaching/scenes.ts";

export type { Level } from "../../sdk/teaching/scenes.ts";

export const LEVELS: readonly Level[] = ["five", "student", "expert"];

/**
 * Each log message, check, rule, and glossary entry has a simple version (`eli5`) and a technical version (`expert`).
 */
export type Wording = "eli5" | "expert";

/**
 * Returns which version of a text to show at a reading level. Students and experts both get the technical version,
 * although only experts see its citations.
 */
export function wordingFor(level: Level): Wording {
  return level === "five" ? "eli5" : "expert";
}

/** Returns the text for a level. */
export function textFor(level: Level, { five, student, expert = student }: LeveledText): string {
  return { five, student, expert }[level];
}
