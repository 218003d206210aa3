/** Re-exports the types and functions of final challenges, for the page. */
export type {
  FinalChallenge,
  Plan,
  PlanOption,
  PlanQuestion,
  Round,
  RoundResult,
  ScheduleMark,
} from "../../sdk/teaching/final-challenge.ts";
export {
  formatScore,
  medalOf,
  moveTimeOf,
  openQuestions,
  optionsOf,
  reaches,
  roundScript,
  scoreOf,
} from "../../sdk/teaching/plan.ts";
