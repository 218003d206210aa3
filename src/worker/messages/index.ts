import type { ClientOperation } from "../../checker/formats/client-operations.ts";
import type { Plot } from "./plots.ts";
import type { Follow } from "../../sdk/teaching/attempt.ts";
import type { Micros } from "../../sim/time.ts";
import type { Frame, NodeFrame } from "./frame.ts";
import type { Manifest } from "./manifest.ts";

export type { ClientOperation } from "../../checker/formats/client-operations.ts";
export type { Follow } from "../../sdk/teaching/attempt.ts";

/** What the page asks of the worker. Every request is answered by exactly one {@link Reply} with its number. */
export type Request =
  /**
   * Opens a script from its text (a whole script, as links carry it), with these changes, and goes to its end where it
   * has one; `from: "start"` leaves the end out. `withTraffic` then starts traffic for the lab, and if the run stays silent even
   * so, opens the lesson's default run instead. Answers `opened`.
   */
  | {
      readonly type: "open";
      readonly script: string;
      readonly from?: "start";
      readonly changes?: ScriptChanges;
      readonly withTraffic?: true;
    }
  /** Plays on to a time, or less far when that would take too long; stops at an alarm. Answers `frame`. */
  | { readonly type: "advance"; readonly to: Micros }
  /** Goes to a time, past or future. Answers `frame`. */
  | { readonly type: "seek"; readonly to: Micros }
  /** One queue entry or intervention on or back. Answers `frame`. */
  | { readonly type: "step"; readonly by: 1 | -1 }
  /** Goes to just after a trace event. Answers `frame`. */
  | { readonly type: "visit"; readonly event: number }
  /** Actions in script form; those without a time happen at the playhead. Answers `frame`, or `restart`. */
  | { readonly type: "act"; readonly text: string }
  | { readonly type: "preset"; readonly id: string }
  /** Goes over to another lane, at the same time where it reaches so far. Answers `frame`. */
  | { readonly type: "branch"; readonly id: number }
  /** Gives a lane a name, or takes it away. Answers `frame`. */
  | { readonly type: "name-lane"; readonly id: number; readonly name: string | null }
  /** Lets a lane go that is not on the stage. Answers `frame`. */
  | { readonly type: "drop-lane"; readonly id: number }
  /** The script of a whole lane. Answers `recording`. */
  | { readonly type: "lane-script"; readonly id: number }
  /** What the hand did last, undone or done again. Answers `frame`. */
  | { readonly type: "undo" | "redo" }
  /** Random trouble from now on, from 0 (none) to 3 (wild). Answers `frame`. */
  | { readonly type: "chaos"; readonly level: ChaosLevel }
  /** All nodes as they were one step before the playhead. Answers `before`. */
  | { readonly type: "before" }
  /** The trace up to the playhead, written for elsewhere. Answers `export`. */
  | { readonly type: "export"; readonly as: TraceFormat }
  /** An attempt whose standing frames carry from now on; null: none. Answers `frame`. */
  | { readonly type: "follow"; readonly what: Follow | null }
  /** The recording up to the playhead; with `ahead`, also the interventions still to come. Answers `recording`. */
  | { readonly type: "record"; readonly ahead?: boolean }
  /** Client operations up to the playhead. Answers `history`. */
  | { readonly type: "history" }
  /** What the meters have measured up to the playhead, as curves. Answers `plots`. */
  | { readonly type: "plots" };

/** How much random trouble there is: none, calm, rough, wild. */
export type ChaosLevel = 0 | 1 | 2 | 3;

/** `trace`: JSON lines, all of it; `shiviz`: a log with vector clocks. */
export type TraceFormat = "trace" | "shiviz";

/** What is to be different in a script: the lesson, the seed, settings from the beginning to the end. */
export interface ScriptChanges {
  /** In the place of a recording, the simulation that stands beside it. */
  readonly twin?: true;
  readonly scenario?: string;
  readonly seed?: number;
  /** Knobs by their id. */
  readonly parameters?: Readonly<Record<string, string>>;
  /** Rules by their id: on or off. */
  readonly rules?: Readonly<Record<string, boolean>>;
}

/** Cuts short the long seeks among the requests up to its number: each answers from where it has got to. It has no reply of its own. */
export interface Stop {
  readonly type: "stop";
}

/** Told now and then before the reply to an `open` or a `seek` that takes long. */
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
      /** The script without its interventions and its end. */
      readonly start: string;
      readonly seed: number;
      /** Where the script ends, which is where the run stands; null where it has no end. */
      readonly until: Micros | null;
      readonly notice: string | null;
    }
  /** `notice`: a part of what was asked could not be done, and why. */
  | { readonly type: "frame"; readonly frame: Frame; readonly notice: string | null }
  /** Nothing was done: the lines set knobs that are chosen before a run starts, so they take a new run. */
  | { readonly type: "restart"; readonly parameters: Readonly<Record<string, string>> }
  | { readonly type: "recording"; readonly text: string }
  | { readonly type: "before"; readonly nodes: readonly NodeFrame[] }
  | { readonly type: "export"; readonly text: string }
  | { readonly type: "plots"; readonly plots: readonly Plot[] }
  | { readonly type: "history"; readonly operations: readonly ClientOperation[] }
  /** Nothing was done; one sentence says why. `line` is the script's line that is wrong; 0 when it is not about one. */
  | { readonly type: "refused"; readonly why: string; readonly line: number };
