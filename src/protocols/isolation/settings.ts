/** What can be chosen, and what the store promises under it. */
import { LEVELS, type Level, type Settings } from "#sdk";

export const RULES = { firstCommitterWins: "first-committer-wins", serializable: "serializable" };

export const DOCTORS: readonly string[] = ["ann", "bob"];
/** The rows at the start: which doctors are on call, and how many patients are on the ward. */
export const INITIAL = { ann: "on", bob: "on", patients: 5 };

/** Whether it is a document store, which has no transactions. */
export const hasDocuments = ({ parameters }: Settings): boolean => parameters["data"] !== "rows";

/** The keys in the same document, including this one. */
export const documentOf = (
  key: string,
  { parameters }: Pick<Settings, "parameters">,
): readonly string[] =>
  parameters["data"] === "document" && DOCTORS.includes(key) ? DOCTORS : [key];

/** Whether the store keeps this level. A document store only promises that reads are committed. */
export function isAtLeast(settings: Settings, least: Level): boolean {
  const level = hasDocuments(settings) ? "read-committed" : settings.parameters["isolation"];
  return LEVELS.indexOf(level as Level) >= LEVELS.indexOf(least);
}
