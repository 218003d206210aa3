/** The shape of a Workshop challenge. In its text, backticks mark code and double asterisks mark a new term. */
import type { TestOptions } from "../options/options.ts";

export interface ChallengeTest {
  readonly title: string;
  /** The workload, the faults, and any efficiency goals. */
  readonly options: TestOptions;
  /** The number of the hint to start with when this test fails, counting from 1. Earlier ones are about earlier tests. */
  readonly firstHint?: number;
}

/** An example of a request's body and of the reply that the workload expects. */
interface Exchange {
  readonly request: Readonly<Record<string, unknown>>;
  readonly reply: Readonly<Record<string, unknown>>;
  readonly note?: string;
}

export interface Challenge {
  /** The name of its folder, which also holds `starter.js`, `solution.js`, and `solutions.ts`. */
  readonly id: string;
  readonly title: string;
  /** The task, as one imperative sentence. */
  readonly summary: string;
  /** The task in full, one paragraph per item. */
  readonly task: readonly string[];
  readonly messages: readonly Exchange[];
  /** Each hint gives away more than the one before it. */
  readonly hints: readonly string[];
  /** The ID of the lesson that teaches the idea. */
  readonly lesson: string;
  /** The tests run in this order and stop at the first failure. */
  readonly tests: readonly [ChallengeTest, ...ChallengeTest[]];
  /** How the run on the canvas differs from the first test, so that it's slow and small enough to follow. */
  readonly watch?: Partial<TestOptions>;
}
