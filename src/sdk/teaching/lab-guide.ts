/** What a lesson's lab puts on its first screen, and what its explanation pane says. This is plain data. */
import type { NodeId } from "../../sim/behavior.ts";
import type { Micros } from "../../sim/time.ts";

/**
 * One text, written for each explanation level. `expert` defaults to the student text.
 * `[majority](term:majority)` marks a glossary term.
 */
export interface LeveledText {
  readonly five: string;
  readonly student: string;
  readonly expert?: string;
}

export interface LabGuide {
  /** What this system is, in a sentence or two that are true under every setting. */
  readonly about: LeveledText;
  readonly mainSetting: MainSetting;
  /** The setting behind the traffic slider. Every lesson with clients has one. */
  readonly traffic?: Traffic;
  /**
   * Script lines that start the first request or round, for systems that would otherwise idle for a while. They run whenever
   * the lab is opened, directly or from a scene. A line that doesn't apply at that moment is skipped.
   */
  readonly start?: readonly string[];
  /**
   * The requests that clicks on a client send in turn, written as in a script: `write x {value}`. `{value}` becomes a value that
   * no earlier click has used. The key `*` covers every client that isn't listed.
   */
  readonly requests?: Readonly<Record<NodeId, readonly string[]>>;
  /**
   * Reasons that a healthy system gives for rejecting an invalid request, such as `not enough money`. The success
   * rate excludes those requests.
   */
  readonly validRejections?: readonly string[];
  /** How far back the headline metrics look, in simulated µs. It should hold at least one request at normal traffic. */
  readonly window: Micros;
  /** A request counts as stuck after this wait, in simulated µs. Without faults, requests should finish sooner. */
  readonly stuckAfter?: Micros;
  /** Up to two metrics that follow the shared one (requests that succeeded or, without clients, messages delivered). */
  readonly metrics: readonly HeadlineMetric[];
  /** How the system deals with faults. The pane shows the first entry that matches, so the last one has no conditions. */
  readonly explanations: readonly FaultExplanation[];
  /** Things to try, in order. The pane shows the first one that hasn't been done. */
  readonly suggestions: readonly Suggestion[];
}

/** The most prominent control: a setting, with an optional word beside each value, or a protocol rule. */
export type MainSetting =
  | { readonly parameter: string; readonly captions?: Readonly<Record<string, string>> }
  | { readonly rule: string };

export interface Traffic {
  readonly parameter: string;
  /** The setting's values from least traffic to most. */
  readonly values: readonly string[];
  /** The unit shown after a numeric value on the slider, such as `per second`. */
  readonly unit?: string;
  /** Another on/off setting that must be on for any traffic to flow. The slider's lowest position turns it off. */
  readonly gate?: string;
}

export type HeadlineMetric =
  /** The median latency of the requests that succeeded within the window. */
  | { readonly type: "latency" }
  /** How often any of these log events or annotations occurred within the window. */
  | {
      readonly type: "count";
      readonly events: readonly string[];
      readonly label: string;
      /** Whether a count above zero is bad news. */
      readonly bad?: true;
    }
  /**
   * One of the lesson's metric values. It must describe the current state (such as a queue's length), not the whole
   * run.
   */
  | { readonly type: "gauge"; readonly metric: string; readonly label: string };

/**
 * The mechanism behind what the learner sees. It appears next to the measured outcome, so it states a rule of the protocol that
 * is true whether requests are succeeding or failing. It never predicts the outcome.
 */
export interface FaultExplanation {
  /** Settings that must have these values. Protocol rules are `on` or `off`. */
  readonly settings?: Readonly<Record<string, string>>;
  /** `crash`: a node is down or paused. `network`: a link is cut. `none`: no fault is active. */
  readonly fault?: "crash" | "network" | "none";
  /** A node of this kind must be down or paused. */
  readonly down?: string;
  readonly text: LeveledText;
}

export interface Suggestion {
  readonly text: LeveledText;
  /** It counts as done once an action in the run starts with these words: `crash`, `set mode AP`, `rule write-back off`. */
  readonly done: string;
}
