import type { ClientOperation } from "../../checker/formats/client-operations.ts";
import type { Plot } from "./plots.ts";
import type { AttemptTarget } from "../../sdk/teaching/attempt.ts";
import type { PlanOption, Round, RoundResult } from "./plan.ts";
import type { RequestTrace, TraceQuery } from "../../sandbox/tracing/spans.ts";
import type { SourceLine } from "../../sim/program.ts";
import type { Micros } from "../../sim/time.ts";
import type { OutputLine } from "../../workshop/queries.ts";
import type { Frame, NodeFrame, Tick } from "./frame.ts";
import type { Manifest } from "./manifest.ts";

export type { ClientOperation } from "../../checker/formats/client-operations.ts";
export type { Anomaly } from "../../sandbox/measure/anomalies.ts";
export type { Reason } from "../../sandbox/parts/contract.ts";
export type { RequestTrace, Span, TraceQuery } from "../../sandbox/tracing/spans.ts";
export type { OutputLine } from "../../workshop/queries.ts";
export type { AttemptTarget } from "../../sdk/teaching/attempt.ts";

/** A request from the page to the worker. Each gets exactly one {@link Reply} with the same request number. */
export type Request =
  /**
   * Opens a full script, applies `changes`, and seeks to the script's end time, if it has one. With `from: "start"`, it
   * doesn't seek. With `withTraffic`, it also turns on the lab's traffic. If the run still has no activity, it opens
   * the lesson's default run instead. The reply is `opened`.
   */
  | {
      readonly type: "open";
      readonly script: string;
      readonly from?: "start";
      readonly changes?: ScriptChanges;
      readonly withTraffic?: true;
      /** Lets Undo take back the script's own interventions. */
      readonly undoable?: true;
      /** Where to leave the playhead once the script has been played to its end. */
      readonly at?: Micros;
    }
  /**
   * Plays forward to a time. It stops early at a violation or an error, or if computing it takes too long. The reply is
   * `frame`. With `exact`, that frame leaves no updates to a later one. Without `detailed`, a busy lesson's frame is
   * brief, and most replies are `tick` instead.
   */
  | {
      readonly type: "advance";
      readonly to: Micros;
      readonly exact?: true;
      readonly detailed?: boolean;
    }
  /**
   * Requests whatever the frames of a busy run left out while it played. With `detailed`, that includes the full rows
   * of routine events. The reply is `frame`.
   */
  | { readonly type: "refresh"; readonly detailed?: boolean }
  /** Seeks to a past or future time. The reply is `frame`. */
  | { readonly type: "seek"; readonly to: Micros }
  /** Steps forward or back by one simulation event or intervention. The reply is `frame`. */
  | { readonly type: "step"; readonly by: 1 | -1 }
  /** Seeks to just after a trace event. The reply is `frame`. */
  | { readonly type: "visit"; readonly event: number }
  /** Applies script lines. Lines without a time apply at the playhead. The reply is `frame` or `restart`. */
  | { readonly type: "act"; readonly text: string }
  | { readonly type: "preset"; readonly id: string }
  /** Switches to another branch, keeping the current time if that branch extends that far. The reply is `frame`. */
  | { readonly type: "branch"; readonly id: number }
  /** Sets or clears a branch's name. The reply is `frame`. */
  | { readonly type: "renameBranch"; readonly id: number; readonly name: string | null }
  /** Deletes a branch other than the current one. The reply is `frame`. */
  | { readonly type: "drop-lane"; readonly id: number }
  /** Requests a branch's full script. The reply is `recording`. */
  | { readonly type: "lane-script"; readonly id: number }
  /** Undoes or redoes the user's last intervention. The reply is `frame`. */
  | { readonly type: "undo" | "redo" }
  /**
   * Rewinds to `margin` before the user's last intervention, but not before `earliest`, and removes the user's
   * interventions from then on. Both are in simulated µs. The reply is `frame`.
   */
  | { readonly type: "take-back"; readonly margin: number; readonly earliest: number }
  /** Sets the chaos level, from 0 (off) to 3 (high). The reply is `frame`. */
  | { readonly type: "chaos"; readonly level: ChaosLevel }
  /** Requests all nodes as they were one step before the playhead. The reply is `before`. */
  | { readonly type: "before" }
  /** Simulates a round of a final challenge, apart from the open run. The reply is `round`. */
  | { readonly type: "round"; readonly round: Round; readonly options: readonly PlanOption[] }
  /** Exports the trace up to the playhead. The reply is `export`. */
  | { readonly type: "export"; readonly as: TraceFormat }
  /**
   * Starts tracking the user's attempt at a lesson task, so that later frames include its status. A null `what` stops
   * tracking. The reply is `frame`.
   */
  | { readonly type: "follow"; readonly what: AttemptTarget | null }
  /** Requests the script up to the playhead. `ahead` includes future interventions. The reply is `recording`. */
  | { readonly type: "record"; readonly ahead?: boolean }
  /** Requests the client operations up to the playhead. The reply is `history`. */
  | { readonly type: "history" }
  /** Requests the path of one request through a design. It doesn't move the playhead. The reply is `spans`. */
  | { readonly type: "spans"; readonly of: TraceQuery }
  /** Requests the calls in the Workshop's program that sent a message, given its ID. The reply is `source`. */
  | { readonly type: "source"; readonly message: number }
  /** Requests the program's latest log output up to the playhead. The reply is `output`. */
  | { readonly type: "output" }
  /** Requests the metrics' plots up to the playhead. The reply is `plots`. */
  | { readonly type: "plots" };

/** How often chaos mode injects random faults: off, low, medium, or high. */
export type ChaosLevel = 0 | 1 | 2 | 3;

/** `trace` is the full trace as JSON Lines, and `shiviz` is a log with vector clocks. */
export type TraceFormat = "trace" | "shiviz";

/** Overrides for a script's lesson, seed, or settings. An overridden setting applies to the whole run. */
export interface ScriptChanges {
  /** If the script plays a recording of a real system, this flag opens a simulation of the same experiment instead. */
  readonly counterpart?: true;
  readonly scenario?: string;
  readonly seed?: number;
  /** Parameter values by ID. */
  readonly parameters?: Readonly<Record<string, string>>;
  /** Whether each rule is on, by ID. */
  readonly rules?: Readonly<Record<string, boolean>>;
}

/**
 * Cancels long seeks, up to and including the request with this message's number. A canceled seek still replies, and
 * leaves the run at the time it reached. The stop message itself gets no reply.
 */
export interface Stop {
  readonly type: "stop";
}

/** Asks the worker to prepare for an `open` request. It gets no reply, and doesn't hold up any other request. */
export interface Preload {
  readonly type: "preload";
  readonly opening: Opening;
}

/** A scene's script, and the time at which the scene opens. */
export interface Opening {
  readonly script: string;
  readonly at: Micros;
}

/** Sent periodically while a long `open` or `seek` request is running. */
export interface Progress {
  readonly type: "progress";
  readonly at: Micros;
  readonly to: Micros;
}

export type Numbered<T> = T & { readonly request: number };

export type Reply =
  | {
      readonly type: "opened";
      readonly manifest: Manifest;
      readonly frame: Frame;
      readonly script: string;
      /** The script without its interventions or end time, which leaves just the initial configuration. */
      readonly start: string;
      readonly seed: number;
      /** The script's end time, where the run opens, or null if the script has none. */
      readonly until: Micros | null;
      readonly notice: string | null;
    }
  /** The updated state of the run. If part of the request was rejected, `notice` explains why. */
  | {
      readonly type: "frame";
      readonly frame: Frame;
      readonly notice: string | null;
      /** If the run became too large to continue, this says why, and playback must pause. */
      readonly stopped?: string;
    }
  | Tick
  /**
   * The request set parameters that can't change mid-run, so nothing was applied and the page needs to start a new run.
   */
  | { readonly type: "restart"; readonly parameters: Readonly<Record<string, string>> }
  | { readonly type: "recording"; readonly text: string }
  | { readonly type: "before"; readonly nodes: readonly NodeFrame[] }
  | { readonly type: "export"; readonly text: string }
  | { readonly type: "round"; readonly result: RoundResult }
  /** `trace` is null if no request fits the query. */
  | { readonly type: "spans"; readonly trace: RequestTrace | null }
  /** `stack` starts with the innermost call. It's empty if a client or a service sent the message. */
  | { readonly type: "source"; readonly stack: readonly SourceLine[] }
  | { readonly type: "output"; readonly lines: readonly OutputLine[] }
  | { readonly type: "plots"; readonly plots: readonly Plot[] }
  | { readonly type: "history"; readonly operations: readonly ClientOperation[] }
  /**
   * The request was rejected. `line` is the script line with the error, or 0 if the error has no line.
   * `isLost` means that a file didn't arrive.
   */
  | {
      readonly type: "refused";
      readonly why: string;
      readonly line: number;
      readonly isLost?: true;
    };
