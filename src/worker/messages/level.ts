/** The three explanation levels, and how they map to texts that come in two wordings. */
import type { LeveledText } from "../../sdk/teaching/lab-guide.ts";
import type { Level } from "../../sdk/teaching/scenes.ts";

export type { Level } from "../../sdk/teaching/scenes.ts";

export const LEVELS: readonly Level[] = ["five", "student", "expert"];

/** Log messages, checks, rules, and glossary entries are written in a child's words and in technical terms. */
export type Wording = "eli5" | "expert";

/** Returns the wording for a level. Students and experts both read the technical one, and only experts see sources. */
export function wordingFor(level: Level): Wording {
  return level === "five" ? "eli5" : "expert";
}

/** Returns the text for a level. */
export function textFor(level: Level, { five, student, expert = student }: LeveledText): string {
  return { five, student, expert }[level];
}
