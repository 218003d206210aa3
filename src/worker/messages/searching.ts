/** The sentences that the page and the search's workers exchange. */
import type { Micros } from "../../sim/time.ts";
import type { EventId } from "../../sim/trace.ts";
import type { FaultBudget } from "../../search/fault-budget.ts";
import type { Explored, Found, Method } from "../../search/request.ts";

export type { FaultBudget } from "../../search/fault-budget.ts";
export type { Explored, Found, Method } from "../../search/request.ts";

/** What the page asks of one of the search's workers. */
export type SearchCall =
  /** What may usually happen in the lesson that a script opens. Answers `usual`. */
  | { readonly type: "usual"; readonly script: string }
  /** Answers `progress` now and then, and in the end `found`, `nothing` or `refused`. */
  | {
      readonly type: "search";
      /** A whole script: the lesson, its settings, and for a search from a moment on what was done before. */
      readonly script: string;
      /** Everything up to here stays as the script has it; 0: from the start. */
      readonly from: Micros;
      readonly allowance: FaultBudget;
      readonly method: Method;
      readonly seed: number;
      /** How much of it is this worker's: the `index`th of `of` shares. */
      readonly share: { readonly index: number; readonly of: number };
    }
  /** Why a run breaks a promise. The script ends with the break. Answers `explained`. */
  | { readonly type: "explain"; readonly script: string; readonly monitor: string }
  /** Ends a search: it answers `found` or `nothing`, with what was explored. */
  | { readonly type: "stop" };

export type SearchReply =
  | { readonly type: "usual"; readonly allowance: FaultBudget }
  | { readonly type: "explained"; readonly why: Explanation }
  | { readonly type: "progress"; readonly progress: Progress }
  | { readonly type: "found"; readonly found: Told; readonly explored: Explored }
  | { readonly type: "nothing"; readonly explored: Explored }
  /** Nothing was searched; one sentence says why. */
  | { readonly type: "refused"; readonly why: string };

/** How a search stands. */
export interface Progress {
  readonly phase: "walks" | "exhaustive" | "shrinking";
  readonly explored: Explored;
  /** How many interventions the bad run has that is being made shorter; null while none was found. */
  readonly best: number | null;
}

/** A bad run with its story, and why it is one. */
export interface Told extends Found {
  readonly story: Story;
  readonly why: Explanation;
}

/** Why a promise broke. */
export interface Explanation {
  /** What it would have taken to keep it, the plainest first; none where the run breaks it in any case. */
  readonly causes: readonly TellableCause[];
  /** The two things that together break it, as they happened. */
  readonly facts: readonly StoryStep[];
}

export interface TellableCause {
  readonly type: "rule" | "parameter" | "intervention";
  /** Of a rule: its id. */
  readonly rule?: string;
  /** `the rule “durable vote” is off`, `n4 crashes`. */
  readonly eli5: string;
  readonly expert: string;
  /** The same run without it: it holds. */
  readonly script: string;
}

/** A run that breaks something, as a story. */
export interface Story {
  /** Under which settings it starts, where they differ from the lesson's own: `Reads: lease`, `without pre-vote`. */
  readonly settings: readonly string[];
  /** In the order of time; the last one is the break. */
  readonly steps: readonly StoryStep[];
}

export interface StoryStep {
  /** Something done to the run; something that happened because of it; what proves the break; the break itself. */
  readonly type: "intervention" | "turn" | "proof" | "break";
  readonly event: EventId;
  readonly at: Micros;
  readonly eli5: string;
  readonly expert: string;
  readonly source?: string;
  /** For interventions: as scripts write it. */
  readonly line?: string;
}
