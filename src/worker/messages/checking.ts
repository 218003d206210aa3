/** The sentences that the page and the judge's worker exchange. */
import type { LatticeNode } from "../../checker/offline/lattice.ts";
import type { Excerpt, Quote } from "../../checker/excerpt.ts";
import type { ParseOptions } from "../../checker/parse-options.ts";
import type { Suggestion } from "../../checker/offline/suggestion.ts";
import type { Answer, Consistency, Verdict } from "../../checker/verdict.ts";
import type { ClientOperation } from "./index.ts";

export type { Excerpt, Quote, ParseOptions };
export type { MicroOperation, Fault, HistoryOperation } from "../../checker/operation.ts";
export type { Answer, Consistency, Verdict } from "../../checker/verdict.ts";

/** What the page asks of the judge. One thing after another; to stop it, end the worker. */
export type CheckerRequest =
  /** All that can be asked of a run's client operations, under a model where one is named. Answers `standing`. */
  | {
      readonly type: "lattice";
      readonly operations: readonly ClientOperation[];
      readonly model?: string;
    }
  /** What a text is. Answers `read`, or `refused`. */
  | { readonly type: "read"; readonly text: string; readonly reading: ParseOptions }
  /**
   * Judges a text: `progress` now and then, then `verdict`, then `lattice` with everything else that can be asked of it; or
   * `refused`. Null: as the text itself suggests.
   */
  | {
      readonly type: "check";
      readonly text: string;
      readonly reading: ParseOptions;
      readonly consistency: Consistency | null;
    };

export type CheckerReply =
  | ({ readonly type: "standing" } & HistoryStatus)
  | ({ readonly type: "read" } & Understood)
  | { readonly type: "progress"; readonly placed: number; readonly of: number }
  | ({ readonly type: "verdict" } & Result)
  | {
      readonly type: "lattice";
      readonly lattice: readonly LatticeResult[];
      readonly excerpt: Excerpt;
    }
  | ({ readonly type: "refused" } & Rejection);

export interface Result {
  readonly verdict: Verdict;
  readonly excerpt: Excerpt;
  readonly quotes: readonly Quote[];
  readonly suggestion: Suggestion | null;
  /** The verdict as one HTML file. */
  readonly report: string;
  /** How long it took, in wall ms. */
  readonly took: number;
}

export interface Rejection {
  /** The line that it is about; 0 when it is about none. */
  readonly line: number;
  readonly sentence: string;
  /** The choice with which the text would be accepted. */
  readonly remedy?: ParseOptions;
}

/** What holds of a run's history so far. */
export interface HistoryStatus {
  /** Everything that can be asked, the strongest first; empty where no model knows what clients ask for. */
  readonly lattice: readonly LatticeResult[];
  readonly excerpt: Excerpt;
  /** How many operations have returned. */
  readonly completed: number;
}

/** A consistency, and whether the history has it. */
export interface LatticeResult extends LatticeNode {
  readonly answer: Answer;
  /** Null where the answer follows from another's. */
  readonly verdict: Verdict | null;
}

/** What a text was taken for. */
export interface Understood {
  readonly format: string;
  readonly operations: number;
  readonly processes: number;
  readonly model: string;
  /** Says how the model was guessed, and what else to know about how it was read. */
  readonly note: string;
  /** The models that know all of its functions. */
  readonly models: readonly ModelInfo[];
  /** What can be asked of it under this model; the usual question first. */
  readonly questions: readonly Consistency[];
}

export interface ModelInfo {
  readonly id: string;
  readonly title: string;
  readonly help: string;
}
