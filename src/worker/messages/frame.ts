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
  Timelines,
  Tree,
  TreeBlock,
  Ring,
  Waterfall,
} from "../../sdk/view/figure.ts";
export type { AttemptStatus } from "../../sdk/teaching/attempt.ts";

/**
 * The run at the playhead, as a delta from the previous frame. Null fields are unchanged, except for `caption` and
 * `breakReason`. Frames are plain data, and times are simulated µs.
 */
export interface Frame {
  /** The frame's sequence number. */
  readonly number: number;
  readonly time: Micros;
  /** The number of queue entries and interventions processed so far, which is the playhead's exact position. */
  readonly step: number;
  /** The last trace event at the playhead. Later rows exist if the user has rewound. */
  readonly event: EventId;
  /** How far this branch has been played. */
  readonly end: Micros;
  /** The run's hash at the playhead. */
  readonly hash: string;
  /** If true, `nodes` and `packets` are complete and replace what the page holds (first frame, seek, or fork). */
  readonly whole: boolean;
  /** The nodes that changed. */
  readonly nodes: readonly NodeFrame[];
  /** Messages that were sent or changed since the previous frame. */
  readonly packets: readonly PacketFrame[];
  /** Messages that are no longer in flight. */
  readonly landed: readonly Landing[];
  readonly network: NetworkFrame | null;
  readonly settings: Settings | null;
  readonly metricValues: readonly MetricValue[] | null;
  /** Figures by metric ID. */
  readonly figures: Readonly<Record<string, Figure | null>> | null;
  readonly verdicts: readonly VerdictFrame[] | null;
  /** The latest notable event at or before the playhead. */
  readonly caption: Caption | null;
  /** New trace rows. Before adding them, the page drops every row whose ID is `rows.from` or higher. */
  readonly rows: { readonly from: EventId; readonly added: readonly TraceRow[] } | null;
  readonly branches: readonly BranchFrame[] | null;
  /** Labels for what undo and redo would do. Each is null if that command is unavailable. */
  readonly undo: { readonly undo: string | null; readonly redo: string | null };
  /** The violation or error that stopped the run in this frame, if any. */
  readonly breakReason: BreakReasonFrame | null;
  readonly counters: Readonly<Record<string, number>>;
  /** The status of the tracked attempt. Omitted if no attempt is tracked or its status is unchanged. */
  readonly followed?: AttemptStatus;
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
  /** When each of its unanswered requests began, in simulated µs. Omitted if there are none. */
  readonly waitingSince?: readonly Micros[];
  /** The node's processing time per event, in simulated µs. It's 0 unless the node has been slowed down. */
  readonly slow: Micros;
  /** The ID of the node's Byzantine behavior, or null if it's honest. */
  readonly traitor: string | null;
  /** The lies that the user told this node to send. Omitted if there are none. */
  readonly lies?: readonly Lie[];
  /** The local clock shows `local` at simulated time `since` and runs at `rate` parts per million. */
  readonly clock: { readonly local: Micros; readonly since: Micros; readonly rate: number };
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
  /** The packet moves at constant speed from `progress` at time `since` to 1 at time `arrives`. */
  readonly since: Micros;
  readonly progress: number;
  readonly arrives: Micros;
  /**
   * What the packet is waiting for: manual delivery (`hand`) or its recipient (`node`) at the end of the link, or a
   * retransmission at its sender.
   */
  readonly waits: "user" | "node" | "retransmission" | null;
  /** The packet's `send` event or, if it was stalled, the latest event of that stall. */
  readonly cause: EventId;
}

/** Whether the user can act on a message. One that is queued at its recipient or sender is out of reach. */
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
  /** Omitted if no link is stalled and no connection is stuck. */
  readonly stalls?: StallsFrame;
}

export interface StallsFrame {
  /** The cut directions that buffer their messages instead of dropping them. */
  readonly directions: readonly { readonly from: NodeId; readonly to: NodeId }[];
  /** Whether the partition buffers messages instead of dropping them. */
  readonly partition: boolean;
  /**
   * Connections with buffered messages. Each timer runs from `set` to `due`, when the connection retransmits or gives
   * up.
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
  /** The link's default conditions if the user has changed them, otherwise null. */
  readonly usual: Conditions | null;
}

/** A link's latency distribution, in simulated µs. */
export interface Delay {
  /** The midpoint of a uniform range, or the minimum of a distribution with a tail. */
  readonly middle: number;
  /** Half the width of a uniform range, or the mean of the tail. */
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
  /** Whether the cut in the space-time diagram passes through this event. (`control` draws a message dashed.) */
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
  /** For state changes: the paths of the old and new states. `from` is empty when the node boots. */
  readonly stateName?: { readonly from: string; readonly to: string };
  /** For returns. */
  readonly outcome?: Outcome;
  /** For returns: when the request began. */
  readonly began?: Micros;
  /** For returns: why the request didn't succeed, if its client knows. */
  readonly reason?: string;
  /** For log events, annotations, and verdicts: the event's name, the annotation's word, or the monitor's ID. */
  readonly name?: string;
  /** For verdicts. */
  readonly verdict?: CheckResult["verdict"];
  /** For interventions: the script verb, such as `crash`. */
  readonly intervention?: string;
}

export interface BranchFrame {
  readonly id: number;
  /** The branch's name, or a description of where it forked: `from the beginning`, `before you crash n1`. */
  readonly label: string;
  /** The name that the learner gave it. */
  readonly name: string | null;
  readonly parent: number | null;
  /** The time at which it forked from its parent. */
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
