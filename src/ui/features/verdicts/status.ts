import { Check, CircleHelp, X } from "lucide-react";

export const VERDICT_ICONS = { holds: Check, violated: X, unknown: CircleHelp } as const;

/** Returns a check's result in words. @param guaranteed whether the system guarantees it under the current settings. */
export function verdictLabel(verdict: keyof typeof VERDICT_ICONS, guaranteed: boolean): string {
  return {
    holds: guaranteed ? "Holds so far" : "Holds, but not guaranteed",
    violated: guaranteed ? "Violated" : "Violated (expected in this mode)",
    unknown: guaranteed ? "Inconclusive" : "Not guaranteed",
  }[verdict];
}
