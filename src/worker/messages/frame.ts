import type { AttemptStatus } from "../../sdk/teaching/attempt.ts";
import type { Status } from "../../sandbox/measure/status.ts";
import type { Manifest } from "./manifest.ts";
import type { NodeId, Outcome } from "../../sim/behavior.ts";
import type { MessageId } from "../../sim/intervention.ts";
import type { Figure } from "../../sdk/view/figure.ts";
import type { CheckResult, MetricValue } from "../../sim/monitor.ts";
import type { Settings } from "../../sim/settings.ts";
import type { Lie } from "../../sim/byzantine.ts";
import type { Micros } from "../../sim/time.ts";
import type { DropReason, EventId, TraceEventType } from "../../sim/trace.ts";
import type { Answer, Service } from "../../sdk/view/parts.ts";
import type { Glyph, MessageView, NodeView, Tone } from "../../sdk/view/view.ts";

export type {
  Arrow,
  Color,
  Figure,
  Graph,
  Graphs,
  HashTree,
  Intervals,
  Log,
  Outline,
  Spacetime,
  Table,
  Timelines,
  Tree,
  TreeBlock,
  Ring,
  Waterfall,
} from "../../sdk/view/figure.ts";
export type { Bars, Card, CardLink, Cards, Token } from "../../sdk/view/close-up.ts";
export type { Illustration } from "../../sdk/view/illustration.ts";
export type { Animal, Face } from "../../sdk/view/faces.ts";
export type {
  Body,
  Countdown,
  Ink,
  Parts,
  Room,
  Service,
  Severity,
  Tape,
} from "../../sdk/view/parts.ts";
export type { Status } from "../../sandbox/measure/status.ts";
export { valueColor } from "../../sdk/view/value-color.ts";
export type { AttemptStatus } from "../../sdk/teaching/attempt.ts";

/**
 * An update from the worker to the page, with what changed in the run since the previous frame. A null field means no
 * change, except for `caption` and `breakReason`. Frames are plain data, and times are simulated µs.
 */
export interface Frame {
  /** The frame's sequence number. */
  readonly number: number;
  readonly time: Micros;
  /** The exact playback position, as the number of queued events and interventions processed so far. */
  readonly step: number;
  /** The ID of the last event at or before the playhead. The event log has later events too if the user has rewound. */
  readonly event: EventId;
  /** The latest time that playback has reached on this branch of the timeline. */
  readonly end: Micros;
  /** The run's hash at the playhead. */
  readonly hash: string;
  /** If true, `nodes` and `packets` are complete and replace what the page holds (first frame, seek, or fork). */
  readonly whole: boolean;
  /** The nodes that changed. */
  readonly nodes: readonly NodeFrame[];
  /** Messages that were sent or changed since the previous frame. Under heavy traffic, they're only a sample. */
  readonly packets: readonly PacketFrame[];
  /** Messages that are no longer in flight. */
  readonly landed: readonly Landing[];
  readonly network: NetworkFrame | null;
  readonly settings: Settings | null;
  readonly metricValues: readonly MetricValue[] | null;
  /** The diagrams and tables that metrics provide, by metric ID. */
  readonly figures: Readonly<Record<string, Figure | null>> | null;
  readonly verdicts: readonly VerdictFrame[] | null;
  /** The latest notable event at or before the playhead. A brief frame has it only if it changed. */
  readonly caption: Caption | null;
  /**
   * New event log entries. Before adding them, the page drops every entry whose ID is `rows.from` or higher. A design
   * has entries only for its milestones, such as faults and elections.
   */
  readonly rows: {
    readonly from: EventId;
    readonly added: readonly TraceRow[];
    /** In a brief frame, the routine events in packed form (`placeholder-rows.ts`). */
    readonly placeholders?: readonly number[];
  } | null;
  readonly branches: readonly BranchFrame[] | null;
  /** Labels for what undo and redo would do. Each is null if that command is unavailable. */
  readonly undo: { readonly undo: string | null; readonly redo: string | null };
  /** The violation or error that stopped the run in this frame, if any. */
  readonly breakReason: BreakReasonFrame | null;
  readonly counters: Readonly<Record<string, number>>;
  /**
   * The status of the user's attempt at a lesson task. Omitted if no attempt is being tracked or its status is
   * unchanged.
   */
  readonly followed?: AttemptStatus;
  /** Present if the nodes and measurements can be a few frames old. A `refresh` request brings them up to date. */
  readonly mayLag?: true;
  /** Present while any of the page's rows are placeholders. A `detailed` request replaces them. */
  readonly hasPlaceholders?: true;
  /** The new manifest, if an edit or a jump in time has changed the scenario. */
  readonly manifest?: Manifest;
  /** The Sandbox's measurements. They come whenever `metricValues` does. */
  readonly status?: Status;
}

/** An update between two brief frames. It moves the clock and the messages, and leaves the rest to the next frame. */
export interface Tick extends Pick<Frame, "time" | "packets" | "landed"> {
  readonly type: "tick";
}

/** How a node's requests have turned out. */
export interface Outcomes {
  readonly latest: Answer;
  /** The most recent outcomes, oldest first. */
  readonly recent: readonly Service[];
  /** The number of the request behind each of the `recent` outcomes. */
  readonly ops?: readonly number[];
}

export interface NodeFrame {
  readonly id: NodeId;
  readonly status: "up" | "paused" | "crashed";
  /** The path of the current statechart state. Empty while the node is down. */
  readonly stateName: string;
  readonly view: NodeView;
  readonly timers: readonly TimerFrame[];
  /** A one-word annotation of the node's last operation, such as `stale`. */
  readonly annotation: string | null;
  /** Omitted until one of the node's requests has ended. */
  readonly outcomes?: Outcomes;
  /**
   * When each of this node's unanswered requests began, in simulated µs. Omitted if there are none. A design lists only
   * the oldest few.
   */
  readonly waitingSince?: readonly Micros[];
  /** How many of those requests have waited longer than the lab guide's `stuckAfter`. Omitted if none has. */
  readonly overdue?: number;
  /** The node's processing time per event, in simulated µs. It's 0 unless the node has been slowed down. */
  readonly slow: Micros;
  /** The ID of the node's Byzantine behavior, or null if it's honest. */
  readonly traitor: string | null;
  /** The lies that the user told this node to send. Omitted if there are none. */
  readonly lies?: readonly Lie[];
  /**
   * The local clock shows `local` at simulated time `since` and runs at `rate` parts per million. `set` is how far it
   * is ahead of the node's monotonic clock.
   */
  readonly clock: {
    readonly local: Micros;
    readonly since: Micros;
    readonly rate: number;
    readonly set?: Micros;
  };
}

export interface TimerFrame {
  readonly label: string;
  readonly set: Micros;
  readonly due: Micros;
  /** Whether the timer has expired but is waiting for the user to fire it or for a slow node to process it. */
  readonly waits: boolean;
}

export interface PacketFrame {
  readonly id: MessageId;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The protocol's message type. */
  readonly type: string;
  readonly view: MessageView;
  readonly sent: Micros;
  /**
   * When the packet was at position `progress` on its link (0 to 1). From there, it moves at constant speed and reaches
   * the end at time `arrives`.
   */
  readonly since: Micros;
  readonly progress: number;
  readonly arrives: Micros;
  /**
   * What the packet is waiting for, or null if it's moving. At the end of the link, it can wait for the `user` to
   * deliver it or for the receiving `node` to be ready. At its sender, it can wait for a `retransmission`.
   */
  readonly waits: "user" | "node" | "retransmission" | null;
  /** The ID of the packet's `send` event, or of its latest `stalled` or `resent` event if it has one. */
  readonly cause: EventId;
}

/**
 * Returns whether the user can drop, delay, or otherwise act on a message. A message is out of reach while it's queued
 * at its sender or recipient.
 */
export function isInReach({ waits }: Pick<PacketFrame, "waits">): boolean {
  return waits === null || waits === "user";
}

export interface Landing {
  readonly id: MessageId;
  readonly time: Micros;
  /** Why the message was lost and where on its link (0 to 1), or null if it was delivered. */
  readonly lost: { readonly reason: DropReason; readonly at: number } | null;
}

export interface NetworkFrame {
  /** The directed links that currently deliver nothing, because of a cut or the partition. */
  readonly cut: readonly { readonly from: NodeId; readonly to: NodeId }[];
  readonly held: readonly { readonly from: NodeId; readonly to: NodeId }[];
  readonly holdAll: boolean;
  /** Whether expired timers wait for the user to fire them. */
  readonly holdTimers: boolean;
  readonly partition: readonly (readonly NodeId[])[] | null;
  readonly conditions: readonly ConditionsFrame[];
  /**
   * The links that buffer messages like TCP instead of dropping them. Omitted if no link is stalled and no connection
   * is stuck.
   */
  readonly stalls?: StallsFrame;
}

export interface StallsFrame {
  /** The directed links that are cut but buffer their messages instead of dropping them. */
  readonly directions: readonly { readonly from: NodeId; readonly to: NodeId }[];
  /** Whether the partition buffers messages instead of dropping them. */
  readonly partition: boolean;
  /**
   * The connections that have buffered messages. Each has a timer that started at `set` and expires at `due`, when the
   * connection either retransmits or gives up.
   */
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
  /** The link's default conditions. It's null unless the user has changed this link. */
  readonly usual: Conditions | null;
}

/** A link's latency distribution, in simulated µs. */
export interface Delay {
  /** For uniform latency, the midpoint of the range. For latency with an exponential tail, the minimum. */
  readonly middle: number;
  /** For uniform latency, half the width of the range. For latency with an exponential tail, the mean extra delay. */
  readonly jitter: number;
  /** Whether the distribution has an exponential tail, so most messages are fast and a few are very slow. */
  readonly tail: boolean;
}

/** The latency, loss, duplication, and ordering of one direction of a link. */
export interface Conditions {
  /** The latency in script syntax: `40ms..60ms`. */
  readonly latency: string;
  readonly delay: Delay;
  readonly loss: number;
  readonly duplication: number;
  readonly order: "any" | "fifo";
}

export interface VerdictFrame {
  readonly id: string;
  readonly result: CheckResult;
  /** Whether the system guarantees this invariant under the current settings. */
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

/** One line of the event log, with everything that the space-time diagram needs to draw the event. */
export interface TraceRow {
  readonly id: EventId;
  readonly time: Micros;
  /** `initial` marks an initial condition of the run, as opposed to a user's intervention. */
  readonly type: TraceEventType | "initial";
  readonly node: NodeId | null;
  readonly peer: NodeId | null;
  readonly message: MessageId;
  readonly cause: EventId;
  /** A short label, such as `RequestVote, term 3`. */
  readonly label: string;
  /** Text shown next to the event in the space-time diagram, such as its timestamp or the value written. */
  readonly mark?: string;
  /** Whether the space-time diagram draws a cut, such as a snapshot's cut, through this event. */
  readonly cut?: true;
  /** Whether the space-time diagram draws the message with a dashed line. */
  readonly control?: true;
  readonly eli5: string;
  readonly expert: string;
  readonly source?: string;
  readonly weight: "turn" | "event" | "detail";
  /** For message events: the shape to draw the message with. */
  readonly glyph?: Glyph;
  /** For dropped messages: the message's own label, without what happened to it. */
  readonly messageLabel?: string;
  /** The value that a delivered or dropped message carried, which gives it its color. */
  readonly carries?: string;
  readonly tone?: Tone;
  /** For dropped messages: where on the link the message was lost, from 0 (sender) to 1 (recipient). */
  readonly at?: number;
  /** For `send` and `deliver` events: the protocol's message type. */
  readonly messageType?: string;
  /** For duplicates: the message that was copied. */
  readonly of?: MessageId;
  /** For state changes: the paths of the old and new states. `from` is empty when the node boots. */
  readonly stateName?: { readonly from: string; readonly to: string };
  /** For events that start a client request: its operation, such as `read`. */
  readonly operation?: string;
  /** For events that end a client request: whether it succeeded, failed, or has an unknown outcome. */
  readonly outcome?: Outcome;
  /** For events that end a client request: its number at that client. */
  readonly op?: number;
  /** For events that end a client request: whether it was a read. */
  readonly isRead?: true;
  /** For requests whose outcome is `ok`: whether the answer was partial or useless to the user. */
  readonly service?: "degraded" | "failed";
  /** For events that end a client request: when the request began. */
  readonly began?: Micros;
  /** For events that end a client request: why it didn't succeed, if the client knows. */
  readonly reason?: string;
  /**
   * For log events, the event's name. For annotations, the word shown, such as `stale`. For verdicts, the monitor's ID.
   */
  readonly name?: string;
  /** For verdict events: whether the invariant holds, is violated, or is unknown. */
  readonly verdict?: CheckResult["verdict"];
  /** For interventions: the script verb, such as `crash`. */
  readonly intervention?: string;
}

export interface BranchFrame {
  readonly id: number;
  /** The branch's name, or a description of where it forked: `from the beginning`, `before you crash n1`. */
  readonly label: string;
  /** The name that the user gave this branch, or null if it has none. */
  readonly name: string | null;
  readonly parent: number | null;
  /** The time at which this branch forked from its parent. */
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
