/** The messages that the page and the search workers exchange. */
import type { Micros } from "../../sim/time.ts";
import type { EventId } from "../../sim/trace.ts";
import type { FaultBudget } from "../../search/fault-budget.ts";
import type { Explored, Found, Method } from "../../search/request.ts";

export type { FaultBudget } from "../../search/fault-budget.ts";
export type { Explored, Found, Method } from "../../search/request.ts";

/** A request from the page to a search worker. */
export type SearchCall =
  /** Requests the default fault budget for a script's lesson. The reply is `usual`. */
  | { readonly type: "usual"; readonly script: string }
  /** Starts a search. The worker sends `progress` periodically and ends with `found`, `nothing`, or `refused`. */
  | {
      readonly type: "search";
      /** A full script: the lesson, its settings, and any interventions before `from`. */
      readonly script: string;
      /** The search keeps the script unchanged up to this time. Use 0 to search from the start. */
      readonly from: Micros;
      readonly allowance: FaultBudget;
      readonly method: Method;
      readonly seed: number;
      /** This worker's index and the total number of workers. */
      readonly share: { readonly index: number; readonly of: number };
    }
  /** Explains the violation at the end of a script. The reply is `explained`. */
  | { readonly type: "explain"; readonly script: string; readonly monitor: string }
  /** Stops the search, which then replies `found` or `nothing` with its statistics. */
  | { readonly type: "stop" };

export type SearchReply =
  | { readonly type: "usual"; readonly allowance: FaultBudget }
  | { readonly type: "explained"; readonly why: Explanation }
  | { readonly type: "progress"; readonly progress: Progress }
  | { readonly type: "found"; readonly found: DescribedCounterexample; readonly explored: Explored }
  | { readonly type: "nothing"; readonly explored: Explored }
  /** The request was rejected, and `why` gives the reason. */
  | { readonly type: "refused"; readonly why: string };

/** A search's progress. */
export interface Progress {
  readonly phase: "walks" | "exhaustive" | "shrinking";
  readonly explored: Explored;
  /** The number of interventions in the counterexample being shrunk, or null if none has been found. */
  readonly best: number | null;
}

/** A counterexample with its step-by-step description and its explanation. */
export interface DescribedCounterexample extends Found {
  readonly story: Story;
  readonly why: Explanation;
}

/** Why an invariant was violated. */
export interface Explanation {
  /**
   * The causes, simplest first. Removing any one of them prevents the violation. Empty if no single change would
   * prevent it.
   */
  readonly causes: readonly DescribedCause[];
  /** The two events that together show the violation, in time order. */
  readonly facts: readonly StoryStep[];
}

export interface DescribedCause {
  readonly type: "rule" | "parameter" | "intervention";
  /** The rule's ID, if the cause is a rule. */
  readonly rule?: string;
  /** A sentence such as `The rule “durable vote” is off.` */
  readonly eli5: string;
  readonly expert: string;
  /** The same script without this cause. The invariant holds in that run. */
  readonly script: string;
}

/** A step-by-step description of a counterexample. */
export interface Story {
  /** The initial settings that differ from the lesson's defaults: `Reads: lease`, `without pre-vote`. */
  readonly settings: readonly string[];
  /** The steps in time order. The last one is the violation. */
  readonly steps: readonly StoryStep[];
}

export interface StoryStep {
  /** An intervention, a key event (`turn`), evidence of the violation (`proof`), or the violation itself (`break`). */
  readonly type: "intervention" | "turn" | "proof" | "break";
  readonly event: EventId;
  readonly at: Micros;
  readonly eli5: string;
  readonly expert: string;
  readonly source?: string;
  /** For interventions: the script line. */
  readonly line?: string;
}
