import { Check, CircleHelp, Minus, X } from "lucide-react";
import type { VerdictFrame } from "../../../worker/messages/frame.ts";
import type { Level } from "../../../worker/messages/level.ts";

export const VERDICT_ICONS = {
  holds: Check,
  violated: X,
  "not-checked": Minus,
  unknown: CircleHelp,
} as const;

/**
 * Returns the verdict to display. A property that a fault outside the protocol's model made false has the verdict
 * `unknown`, but to the learner it's a violation like any other that wasn't guaranteed.
 */
export function shownVerdict(check: VerdictFrame | null | undefined): keyof typeof VERDICT_ICONS {
  if (!check) return "not-checked";
  const { verdict } = check.result;
  return verdict === "unknown" && check.result.guaranteed === false ? "violated" : verdict;
}

/**
 * Returns the label that says whether an invariant has held.
 * @param guaranteed Whether the system guarantees the invariant under the current settings.
 */
export function verdictLabel(
  verdict: keyof typeof VERDICT_ICONS,
  guaranteed: boolean,
  level: Level,
): string {
  if (level === "five")
    return {
      holds: guaranteed ? "True so far" : "True so far, but no promises",
      violated: guaranteed ? "This promise was broken" : "Not this time, but nobody promised",
      "not-checked": "We can’t check this right now",
      unknown: "We can’t tell",
    }[verdict];
  return {
    holds: guaranteed ? "Holds so far" : "Holds, but not guaranteed",
    violated: guaranteed ? "Violated" : "Violated, but not guaranteed",
    "not-checked": "Not checked",
    unknown: "Inconclusive",
  }[verdict];
}
