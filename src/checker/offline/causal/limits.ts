import { MEMORY, type Budget } from "../../verdict.ts";

/** Ends a check from any depth. `explain` turns it into the answer "unknown". */
export class LimitReached extends Error {}

/** So many steps of a loop over numbers take about as long as one state of a search. */
const STEPS_PER_STATE = 100;

/** Counts the work and the memory of a causal check against its budget. Its methods throw {@link LimitReached}. */
export class Limits {
  explored = 0;
  reached: "work" | "memory" | null = null;
  /** Bytes that the running search keeps until it ends. */
  retained = 0;

  constructor(private readonly budget: Budget) {}

  /** Pays for work that is about to begin, if anything is left. */
  spend(states: number): void {
    if (this.explored > this.budget.states || this.budget.stop?.() === true) this.end("work");
    this.explored += states;
  }

  spendSteps(steps: number): void {
    this.spend(Math.floor(steps / STEPS_PER_STATE));
  }

  /** Checks that so many bytes fit beside those retained. */
  requireMemory(bytes: number): void {
    if (this.retained + bytes > (this.budget.memory ?? MEMORY)) this.end("memory");
  }

  private end(limit: "work" | "memory"): never {
    this.reached = limit;
    throw new LimitReached(limit);
  }
}
