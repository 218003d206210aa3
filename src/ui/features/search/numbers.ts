/** Parses the number fields of the search form. */
import type { SearchChoices } from "../../store/counterexample-search.ts";
import type { FaultBudget } from "../../../worker/messages/searching.ts";
import { FAULT_BUDGETS } from "./fault-budgets.ts";

/** The raw text of the fields that the user has edited. */
export type Draft = Partial<Record<keyof FaultBudget | "seconds" | "seed", string>>;

/** The maximum time limit for a search, in wall seconds. */
const MAX_SEARCH_SECONDS = 3_600;

/**
 * Parses the number fields that the user edited in the search form. Returns the updated search options, or an error
 * message for the first invalid field. Fault limits are range-checked later, by the search itself.
 */
export function readNumbers(choices: SearchChoices, draft: Draft): Partial<SearchChoices> | string {
  const allowance: Record<string, number> = { ...choices.allowance };
  for (const { key, label } of FAULT_BUDGETS) {
    const text = draft[key]?.trim();
    if (text === undefined) continue;
    // Accept negative numbers here, because the search rejects them with a more specific message.
    if (!/^-?\d{1,9}$/.test(text))
      return `${label}: “${clip(text)}” isn’t a whole number. Enter a number like 3, or 0 for none.`;
    allowance[key] = Number(text);
  }
  const seconds = draft.seconds === undefined ? choices.seconds : Number(draft.seconds);
  if (!(seconds > 0 && seconds <= MAX_SEARCH_SECONDS) || draft.seconds?.trim() === "")
    return `Time limit: “${clip(draft.seconds ?? "")}” isn’t valid. Enter 1 to ${MAX_SEARCH_SECONDS} seconds.`;
  const seed = draft.seed === undefined ? choices.seed : Number(draft.seed);
  if (!Number.isSafeInteger(seed) || seed < 0 || draft.seed?.trim() === "")
    return `Seed: “${clip(draft.seed ?? "")}” isn’t valid. Enter a whole number like 7.`;
  return { allowance: allowance as unknown as FaultBudget, seconds, seed };
}

function clip(text: string): string {
  return text.length > 20 ? `${text.slice(0, 20)}…` : text;
}
