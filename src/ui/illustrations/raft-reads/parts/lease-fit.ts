/** The distance between the lease lengths that the learner can choose, in simulated µs. */
export const STEP = 1e5;

/** Compares a chosen lease with the longest safe one. */
export function fitOf(chosen: number, longest: number): "unsafe" | "best" | "short" {
  if (chosen > longest) return "unsafe";
  return chosen + STEP > longest ? "best" : "short";
}
