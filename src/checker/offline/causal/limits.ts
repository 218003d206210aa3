import { DEFAULT_MEMORY_LIMIT, type Budget } from "../../verdict.ts";

/** Thrown to abort a check from any depth. `explain` catches it and answers "unknown". */
export class LimitReached extends Error {}

/** Converts simple loop iterations to budget units: this many take about as long as exploring one search state. */
const STEPS_PER_STATE = 100;

/**
 * Tracks a causal check's work and memory against its budget. The methods throw {@link LimitReached} when a limit is
 * exceeded.
 */
export class Limits {
  explored = 0;
  reached: "work" | "memory" | null = null;
  /** The memory, in bytes, that the current search has allocated and won't free until it ends. */
  retained = 0;

  constructor(private readonly budget: Budget) {}

  /** Charges the budget for upcoming work. Throws if the budget is already exhausted or the caller has canceled. */
  spend(states: number): void {
    if (this.explored > this.budget.states || this.budget.stop?.() === true) this.end("work");
    this.explored += states;
  }

  spendSteps(steps: number): void {
    this.spend(Math.floor(steps / STEPS_PER_STATE));
  }

  /** Throws if allocating `bytes` more would exceed the memory limit. */
  requireMemory(bytes: number): void {
    if (this.retained + bytes > (this.budget.memory ?? DEFAULT_MEMORY_LIMIT)) this.end("memory");
  }

  private end(limit: "work" | "memory"): never {
    this.reached = limit;
    throw new LimitReached(limit);
  }
}
