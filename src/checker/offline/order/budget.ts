import { DEFAULT_MEMORY_LIMIT, type Budget } from "../../verdict.ts";

/** How many states the search explores between checks for cancellation (the budget's `stop` callback). */
const INTERVAL = 1024;

/** Tracks the remaining budget across all the searches for one verdict. */
export class BudgetTracker {
  explored = 0;
  private ended = false;

  /** @param from The parent tracker, which is also charged for every state. */
  constructor(
    private readonly budget: Budget,
    private readonly from: BudgetTracker | null = null,
  ) {}

  /** The memory limit for one search, in bytes. */
  get memory(): number {
    return this.budget.memory ?? DEFAULT_MEMORY_LIMIT;
  }

  /**
   * Counts one explored state against this budget and its parent. Returns false once the budget is exhausted or the
   * caller has canceled.
   */
  spend(): boolean {
    if (this.ended || this.explored >= this.budget.states) return false;
    this.explored++;
    if (this.from !== null) this.ended = !this.from.spend();
    else if (this.explored % INTERVAL === 0) this.ended = this.budget.stop?.() === true;
    return !this.ended;
  }

  /** Returns true if the budget is exhausted or the caller has canceled. */
  isExhausted(): boolean {
    this.ended ||= this.from === null ? this.budget.stop?.() === true : this.from.isExhausted();
    return this.ended || this.explored >= this.budget.states;
  }

  /** Returns a child tracker with a fraction of the remaining budget, for optional work. */
  share(part: number): BudgetTracker {
    return this.atMost(Math.ceil((this.budget.states - this.explored) * part));
  }

  /** Returns a child tracker limited to `states` or the remaining budget, whichever is smaller. */
  atMost(states: number): BudgetTracker {
    const { budget } = this;
    const left = this.ended ? 0 : Math.min(states, budget.states - this.explored);
    return new BudgetTracker({ ...budget, states: left }, this);
  }

  progress(placed: number, of: number): void {
    this.budget.progress?.(placed, of);
  }
}
