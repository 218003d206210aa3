/** Re-exports the types and functions of final challenges, for the page. */
export type {
  FinalChallenge,
  Plan,
  PlanOption,
  Round,
  RoundResult,
} from "../../sdk/teaching/final-challenge.ts";
export {
  formatScore,
  medalOf,
  optionsOf,
  reaches,
  roundScript,
  scoreOf,
} from "../../sdk/teaching/plan.ts";
