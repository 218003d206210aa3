/** The initial data, the rule IDs, and what the database guarantees under each setting. */
import { LEVELS, type Level, type Settings } from "#sdk";

export const RULES = { firstCommitterWins: "first-committer-wins", serializable: "serializable" };

export const DOCTORS: readonly string[] = ["ann", "bob"];
/** The rows at the start: which doctors are on call, and how many patients are on the ward. */
export const INITIAL = { ann: "on", bob: "on", patients: 5 };

/** The table of patients in intensive care. Lee's row doesn't exist until a doctor inserts it. */
export const ICU = { Kim: "ICU", Lee: null };

/** Whether the database is a document store, which has no transactions. */
export const hasDocuments = ({ parameters }: Settings): boolean => parameters["data"] !== "rows";

/** The keys in the same document, including this one. */
export const documentOf = (
  key: string,
  { parameters }: Pick<Settings, "parameters">,
): readonly string[] =>
  parameters["data"] === "document" && DOCTORS.includes(key) ? DOCTORS : [key];

/** Whether the database runs at SQL's repeatable read level. */
export const isRepeatableRead = (settings: Settings): boolean =>
  !hasDocuments(settings) && settings.parameters["isolation"] === "repeatable-read";

/**
 * Whether the database guarantees this level. A document store guarantees only read committed. Repeatable read counts
 * as read committed too, because it allows phantoms and snapshot isolation doesn't.
 */
export function isAtLeast(settings: Settings, least: Level): boolean {
  const level =
    hasDocuments(settings) || isRepeatableRead(settings)
      ? "read-committed"
      : settings.parameters["isolation"];
  return LEVELS.indexOf(level as Level) >= LEVELS.indexOf(least);
}
