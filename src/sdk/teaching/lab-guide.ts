/**
 * Plain data that configures a lesson's lab, where learners experiment freely with the simulation. It defines the
 * controls and metrics on the first screen and the text in the explanation pane.
 */
import type { NodeId } from "../../sim/behavior.ts";
import type { Micros } from "../../sim/time.ts";

/**
 * The same text, written for each audience: five-year-olds, students, and experts. `expert` defaults to the student
 * text. Write `[majority](term:majority)` to link to a glossary term.
 */
export interface LeveledText {
  readonly five: string;
  readonly student: string;
  readonly expert?: string;
}

export interface LabGuide {
  /** A sentence or two that describe the simulated system. They must be true for every combination of settings. */
  readonly about: LeveledText;
  readonly mainSetting: MainSetting;
  /**
   * The ID of a metric whose illustration can take the canvas's place. It must be true of any run in the lab, and the
   * learner must be able to click its nodes.
   */
  readonly picture?: string;
  /** The setting that the traffic slider controls. Every lesson with clients has one. */
  readonly traffic?: Traffic;
  /**
   * Script lines that start the first request or round when the lab opens, so that the system doesn't sit idle. They
   * also run when the learner comes from a lesson's scene. A line that doesn't apply at that moment is skipped.
   */
  readonly start?: readonly string[];
  /**
   * The requests that each client sends when the user clicks it. Each click sends the next request in the list,
   * wrapping around at the end. Requests use script syntax, such as `write x {value}`, where `{value}` becomes a new
   * value on each click. The key `*` covers every client that isn't listed.
   */
  readonly requests?: Readonly<Record<NodeId, readonly string[]>>;
  /**
   * Reasons that a healthy system gives for rejecting an invalid request, such as `not enough money`. The success
   * rate excludes those requests.
   */
  readonly validRejections?: readonly string[];
  /** Clients that the system shouldn't serve. The success rate excludes their requests unless those succeed. */
  readonly attackers?: readonly string[];
  /**
   * The height that the canvas needs on a phone to draw the nodes' insides, in CSS pixels. Set it only if the usual
   * height, which is about 520, isn't enough. A phone that would lose its controls from the first screen ignores it.
   */
  readonly phoneHeight?: number;
  /** Set this if clocks start out slightly wrong by design. The lab then doesn't call those offsets a fault. */
  readonly clocksStartSkewed?: true;
  /**
   * The length of the sliding window for the metrics on the lab's first screen, in simulated µs. It should be long
   * enough to include at least one request at normal traffic.
   */
  readonly window: Micros;
  /**
   * How long a request can wait before it counts as stuck, in simulated µs. Without faults, requests should finish
   * sooner.
   */
  readonly stuckAfter?: Micros;
  /**
   * Up to two extra metrics for the lab's first screen. They appear after the metric that every lab shows: successful
   * requests or, if there are no clients, delivered messages.
   */
  readonly metrics: readonly HeadlineMetric[];
  /**
   * Problems that the outcomes of requests don't reveal, such as two leaders or a stalled consumer. The first one that
   * applies becomes the headline of the explanation pane, unless a guarantee is violated or a client isn't being served.
   */
  readonly alarms?: readonly Alarm[];
  /**
   * Explanations of how the system deals with faults. The lab shows the first one whose conditions match the current
   * state, so the last one should have no conditions.
   */
  readonly explanations: readonly FaultExplanation[];
  /** Suggested things for the learner to try, in order. The lab shows the first one that hasn't been done yet. */
  readonly suggestions: readonly Suggestion[];
}

/**
 * The lab's most prominent control. It either picks a parameter's value (with an optional caption for each value) or
 * turns a protocol rule on and off.
 */
export type MainSetting =
  | { readonly parameter: string; readonly captions?: Readonly<Record<string, string>> }
  | { readonly rule: string };

export interface Traffic {
  readonly parameter: string;
  /** The setting's values from least traffic to most. */
  readonly values: readonly string[];
  /** The unit shown after a numeric value on the slider, such as `per second`. */
  readonly unit?: string;
  /** The ID of a separate setting that turns all traffic on or off. The slider's lowest position turns it off. */
  readonly gate?: string;
}

export type HeadlineMetric =
  /** The median latency of the requests that succeeded recently (within `LabGuide.window`). */
  | { readonly type: "latency" }
  /** How many times any of these log events or annotations occurred recently (within `LabGuide.window`). */
  | {
      readonly type: "count";
      readonly events: readonly string[];
      readonly label: string;
      /** Set this if a count above zero indicates a problem. */
      readonly bad?: true;
    }
  /**
   * One of the lesson's metric values. It must describe the current state (such as a queue's length), not the whole
   * run.
   */
  | { readonly type: "gauge"; readonly metric: string; readonly label: string };

/** A headline that applies while one of the lesson's metric values is too high. */
interface Alarm {
  /** The ID of a metric value that describes the current state. */
  readonly metric: string;
  /** The lowest value that raises the alarm. */
  readonly atLeast: number;
  readonly outcome: "degraded" | "failing";
  readonly headline: LeveledText;
}

/**
 * Text that explains how the protocol handles a fault, and the conditions for showing that text. It appears next to
 * live measurements, so it must be true whether requests are succeeding or failing. Describe how the protocol works,
 * and never predict the outcome.
 */
export interface FaultExplanation {
  /**
   * The explanation applies only if these settings have these values. For a protocol rule, the value is `on` or `off`.
   * If a rule and a parameter share an ID, the value is `off` while the rule is off, and otherwise the parameter's.
   */
  readonly settings?: Readonly<Record<string, string>>;
  /**
   * The kind of fault that the explanation applies to: `crash` (a node other than a client is down or paused),
   * `network` (a link is cut), or `none` (no fault is active).
   */
  readonly fault?: "crash" | "network" | "none";
  /** The explanation applies only if a node of this kind is down or paused. */
  readonly down?: string;
  /** The explanation applies only if no majority of the nodes of this kind is running. */
  readonly noMajority?: string;
  /** The explanation applies only if a cut or a partition separates two nodes of these kinds. */
  readonly cut?: readonly [string, string];
  /** The explanation applies only while one of the lesson's metric values is within these limits. */
  readonly metric?: { readonly id: string; readonly atLeast?: number; readonly atMost?: number };
  readonly text: LeveledText;
}

export interface Suggestion {
  readonly text: LeveledText;
  /**
   * The first words of the script line that completes this suggestion, such as `crash`, `set mode AP`, or `rule
   * write-back off`. The suggestion is done once the run contains a matching intervention. Join several steps with
   * `then`, as in `set mode AP then heal`.
   */
  readonly done: string;
}
