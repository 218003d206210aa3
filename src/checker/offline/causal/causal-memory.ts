import type { Accesses } from "./accesses.ts";
import { causal } from "./bad-patterns.ts";
import { causesOf } from "./causal-order.ts";
import type { Limits } from "./limits.ts";
import type { Pattern, Sources } from "./pattern.ts";
import { firstConflict } from "./view.ts";

/**
 * Checks causal memory (CM; Ahamad, Neiger, Burns, Kohli & Hutto 1995): for each process, some order of all writes
 * respects causal order and explains all of that process's reads. The causal consistency patterns are checked first
 * because they are easier to explain.
 */
export function causalMemory(accesses: Accesses, sources: Sources, limits: Limits): Pattern | null {
  return (
    causal(accesses, sources, limits) ??
    firstConflict(accesses, sources, limits, () => ({ graph: causesOf(accesses, sources) }))
  );
}
