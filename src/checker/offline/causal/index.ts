import type { Checker } from "../checker.ts";
import { causal, causalConvergence } from "./bad-patterns.ts";
import { causalMemory } from "./causal-memory.ts";
import { checker } from "./check.ts";
import { pram } from "./pram.ts";

/** The checkers for the causal models and PRAM, which apply to register histories. */
export const CAUSAL: readonly Checker[] = [
  checker("causal-memory", causalMemory),
  checker("causal-convergence", causalConvergence),
  checker("causal", causal),
  checker("pram", pram),
];
