import type { AttemptStatus } from "../../sdk/teaching/attempt.ts";
import type { NodeId, Outcome } from "../../sim/behavior.ts";
import type { MessageId } from "../../sim/intervention.ts";
import type { Figure } from "../../sdk/view/figure.ts";
import type { CheckResult, MetricValue } from "../../sim/monitor.ts";
import type { Settings } from "../../sim/settings.ts";
import type { Lie } from "../../sim/byzantine.ts";
import type { Micros } from "../../sim/time.ts";
import type { DropReason, EventId, TraceEventType } from "../../sim/trace.ts";
import type { Glyph, MessageView, NodeView, Tone } from "../../sdk/view/view.ts";

export type {
  Arrow,
  Color,
  Figure,
  HashTree,
  Log,
  Outline,
  Spacetime,
  Table,
  TimeLines,
  Tree,
  TreeBlock,
  Ring,
  Waterfall,
} from "../../sdk/view/figure.ts";
export type { AttemptStatus } from "../../sdk/teaching/attempt.ts";

/**
 * The run at the playhead, as the difference to the frame before. Parts that are null have not changed. Everything
 * is plain data; times are simulated µs.
 */
export interface Frame {
  /** Counts up with every frame. */
  readonly number: number;
  readonly time: Micros;
  /** Queue entries and interventions processed up to here: the playhead's exact place. */
  readonly step: number;
  /** The last trace event at the playhead. Rows beyond it belong to the future already played. */
  readonly event: EventId;
  /** How far this lane has been played. */
  readonly end: Micros;
  /** The run's fingerprint at the playhead. */
  readonly hash: string;
  /** `nodes` and `packets` are complete and nothing drawn before may be kept (first frame, seek, fork). */
  readonly whole: boolean;
  /** The nodes that changed. */
  readonly nodes: readonly NodeFrame[];
  /** Messages that set out or changed course. */
  readonly packets: readonly PacketFrame[];
  /** Messages that are no longer on their way. */
  readonly landed: readonly Landing[];
  readonly network: NetworkFrame | null;
  readonly settings: Settings | null;
  readonly metricValues: readonly MetricValue[] | null;
  /** By the meter's id. */
  readonly figures: Readonly<Record<string, Figure | null>> | null;
  readonly verdicts: readonly VerdictFrame[] | null;
  /** The last thing worth a sentence at or before the playhead. */
  readonly caption: Caption | null;
  /** New rows of the trace; the page first drops every row with an id of `rows.from` or more. */
  readonly rows: { readonly from: EventId; readonly added: readonly TraceRow[] } | null;
  readonly branches: readonly BranchFrame[] | null;
  /** What undo and redo would do now; null where they would do nothing. */
  readonly undo: { readonly undo: string | null; readonly redo: string | null };
  /** Why the run has stopped by itself, in the step that this frame shows. */
  readonly breakReason: BreakReasonFrame | null;
  readonly counters: Readonly<Record<string, number>>;
  /** How what the page follows stands; left out while it follows nothing and while nothing has changed. */
  readonly followed?: AttemptStatus;
}

export interface NodeFrame {
  readonly id: NodeId;
  readonly status: "up" | "paused" | "crashed";
  /** The statechart's state, a path; empty while it is down. */
  readonly stateName: string;
  readonly view: NodeView;
  readonly timers: readonly TimerFrame[];
  /** What an onlooker has remarked of its last operation, in a word: `stale`. */
  readonly annotation: string | null;
  /** When each of its unanswered requests began, in simulated µs. Omitted if there are none. */
  readonly waitingSince?: readonly Micros[];
  /** How long it takes for each thing that it handles, in simulated µs; 0 when it is well. */
  readonly slow: Micros;
  /** How it betrays; null while it is honest. */
  readonly traitor: string | null;
  /** What a hand has given it to say; left out where there is nothing. */
  readonly lies?: readonly Lie[];
  /** The local clock shows `local` at simulated time `since` and runs at `rate` parts per million. */
  readonly clock: { readonly local: Micros; readonly since: Micros; readonly rate: number };
}

export interface TimerFrame {
  readonly label: string;
  readonly set: Micros;
  readonly due: Micros;
  /** It is due and waits: for a hand, or for its turn at a slow node. */
  readonly waits: boolean;
}

export interface PacketFrame {
  readonly id: MessageId;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The message's kind, as its protocol names it. */
  readonly type: string;
  readonly view: MessageView;
  readonly sent: Micros;
  /** It moves evenly from `progress` at `since` to 1 at `arrives`. */
  readonly since: Micros;
  readonly progress: number;
  readonly arrives: Micros;
  /** At the end of its link, for a hand or for its receiver; at its sender, for a retransmission. */
  readonly waits: "hand" | "node" | "retransmission" | null;
  /** Its `send` event; the last that a stall has added to it, if any. */
  readonly cause: EventId;
}

/** Whether a hand can take a message: not at its receiver's door, and not while it waits at its sender. */
export function isInReach({ waits }: Pick<PacketFrame, "waits">): boolean {
  return waits === null || waits === "hand";
}

export interface Landing {
  readonly id: MessageId;
  readonly time: Micros;
  /** Null: delivered. Else how and where on its link (0 to 1) it was lost. */
  readonly lost: { readonly reason: DropReason; readonly at: number } | null;
}

export interface NetworkFrame {
  /** Directions that deliver nothing now, by single cuts or the partition. */
  readonly cut: readonly { readonly from: NodeId; readonly to: NodeId }[];
  readonly held: readonly { readonly from: NodeId; readonly to: NodeId }[];
  readonly holdAll: boolean;
  /** Timers that are due wait for a hand. */
  readonly holdTimers: boolean;
  readonly partition: readonly (readonly NodeId[])[] | null;
  readonly conditions: readonly ConditionsFrame[];
  /** Left out while nothing is stalled and no connection is stuck. */
  readonly stalls?: StallsFrame;
}

export interface StallsFrame {
  /** Those of the cut directions that keep their messages. */
  readonly directions: readonly { readonly from: NodeId; readonly to: NodeId }[];
  /** The partition keeps them. */
  readonly partition: boolean;
  /** Where messages wait: the interval from `set` to `due` ends with a retransmission, or the connection gives up then. */
  readonly stuck: readonly {
    readonly from: NodeId;
    readonly to: NodeId;
    readonly set: Micros;
    readonly due: Micros;
    readonly givesUp: boolean;
  }[];
}

export interface ConditionsFrame extends Conditions {
  readonly from: NodeId;
  readonly to: NodeId;
  /** As the lesson has it, where hands have changed it; else null. */
  readonly usual: Conditions | null;
}

/** How long messages take, in simulated µs. */
export interface Delay {
  /** The middle of a range; the least of one with a tail. */
  readonly middle: number;
  /** How far a range goes to either side; the mean of a tail. */
  readonly jitter: number;
  /** It has a tail: most messages are quick, few are very slow. */
  readonly tail: boolean;
}

/** What can be wrong with a direction, short of being cut. */
export interface Conditions {
  /** As scripts write it: `40ms..60ms`. */
  readonly latency: string;
  readonly delay: Delay;
  readonly loss: number;
  readonly duplication: number;
  readonly order: "any" | "fifo";
}

export interface VerdictFrame {
  readonly id: string;
  readonly result: CheckResult;
  /** Whether the system promises it under the present settings. */
  readonly guaranteed: boolean;
}

export interface Caption {
  readonly event: EventId;
  readonly time: Micros;
  readonly node: NodeId | null;
  readonly eli5: string;
  readonly expert: string;
  readonly source?: string;
}

/** One line of the event log, and all that the space-time diagram needs of the event. */
export interface TraceRow {
  readonly id: EventId;
  readonly time: Micros;
  /** `initial`: what the run began with, which nobody did. */
  readonly type: TraceEventType | "initial";
  readonly node: NodeId | null;
  readonly peer: NodeId | null;
  readonly message: MessageId;
  readonly cause: EventId;
  /** A few words: `RequestVote, term 3`. */
  readonly label: string;
  /** Stands at the event in a space–time diagram: its timestamp, the value that was written. */
  readonly mark?: string;
  /** There the diagram's cut passes through it; of a message: it is drawn dashed. */
  readonly cut?: true;
  readonly control?: true;
  readonly eli5: string;
  readonly expert: string;
  readonly source?: string;
  readonly weight: "turn" | "event" | "detail";
  /** For messages. */
  readonly glyph?: Glyph;
  readonly tone?: Tone;
  /** For drops: how far along the link, 0 to 1. */
  readonly at?: number;
  /** For duplicates: the message that was copied. */
  readonly of?: MessageId;
  /** For changes of state: the paths of the states left and entered; `from` is empty at a start. */
  readonly stateName?: { readonly from: string; readonly to: string };
  /** For returns. */
  readonly outcome?: Outcome;
  /** For returns: when the request began. */
  readonly began?: Micros;
  /** For returns: why the request didn't succeed, if its client knows. */
  readonly reason?: string;
  /** For notes, remarks, and verdicts: the note's name, the remark's word, or the monitor's ID. */
  readonly name?: string;
  /** For verdicts. */
  readonly verdict?: CheckResult["verdict"];
  /** For interventions: the word with which the line begins. */
  readonly intervention?: string;
}

export interface BranchFrame {
  readonly id: number;
  /** Its own name, or what started it: `from the beginning`, `before you crash n1`. */
  readonly label: string;
  /** The name that the learner gave it. */
  readonly name: string | null;
  readonly parent: number | null;
  /** Where it left its parent. */
  readonly from: Micros;
  readonly end: Micros;
  readonly current: boolean;
  readonly interventions: readonly {
    readonly at: Micros;
    readonly text: string;
    readonly type: string;
    readonly event: EventId | null;
  }[];
}

export interface BreakReasonFrame {
  readonly type: "violation" | "error";
  readonly event: EventId;
  readonly eli5: string;
  readonly expert: string;
}
