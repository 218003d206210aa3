import { Check, CircleHelp, X } from "lucide-react";

export const VERDICT_ICONS = { holds: Check, violated: X, unknown: CircleHelp } as const;

/**
 * Returns the label that says whether an invariant has held.
 * @param guaranteed Whether the system guarantees the invariant under the current settings.
 */
export function verdictLabel(verdict: keyof typeof VERDICT_ICONS, guaranteed: boolean): string {
  return {
    holds: guaranteed ? "Holds so far" : "Holds, but not guaranteed",
    violated: guaranteed ? "Violated" : "Violated (expected in this mode)",
    unknown: guaranteed ? "Inconclusive" : "Not guaranteed",
  }[verdict];
}
