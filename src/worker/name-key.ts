import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import type { Operation } from "../sim/behavior.ts";

/**
 * Replaces an operation's key with its display name in the wording of a request. The page can't do that itself, because
 * it leaves quotations alone.
 */
export function nameKey(
  words: string,
  { key = "" }: Operation,
  { names, keys }: Pick<LessonScenario, "names" | "keys">,
): string {
  const name = names?.[key];
  if (name === undefined || !keys?.includes(key)) return words;
  return words.replaceAll(/\S+/g, (word) => (word === key ? name : word));
}
