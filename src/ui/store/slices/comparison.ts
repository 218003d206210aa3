import type { ScriptChanges } from "../../../worker/messages/index.ts";

/**
 * The source of a comparison's second run. It can be another branch, a script from a link, or the main run's script
 * with different settings.
 */
export type ComparisonSource =
  | { readonly branch: number }
  | { readonly packed: string }
  | { readonly changes: ScriptChanges };

/** Two runs side by side. */
export interface Compared {
  readonly beside: ComparisonSource;
  /** The labels of the two runs, such as `CP` and `AP`. */
  readonly left: string;
  readonly right: string;
}

/** The side-by-side view. */
export interface ComparisonSlice {
  /** The current comparison, or null if only one run is shown. */
  readonly compared: Compared | null;
}

export function initialComparison(): ComparisonSlice {
  return { compared: null };
}
