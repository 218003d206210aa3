/**
 * The plain data that describes how nodes and messages look. A protocol's `view.ts` produces it in the worker, and
 * the canvas and panels draw it without knowing anything about the protocol.
 */
import type { Message, NodeId, Operation } from "../../sim/behavior.ts";
import type { Chart, ChartState } from "../../sim/chart.ts";
import type { Micros } from "../../sim/time.ts";
import type { TraceData } from "../../sim/trace.ts";
import type { Answer, Body, Parts, Room, Severity } from "./parts.ts";

/** The family of colors used to draw a node with a given role. The theme's design tokens define the actual colors. */
export type Tone = "leader" | "follower" | "candidate" | "crashed" | "traitor" | "client" | "plain";
/** The icon for a role in lists and legends. On the canvas, a node keeps its body, and `dashed` dashes its outline. */
export type Shape = "circle" | "hexagon" | "dashed" | "square" | "diamond" | "rounded";
/** The symbol for a message type. */
export type Glyph =
  | "triangle"
  | "square"
  | "circle"
  | "diamond"
  | "cross"
  | "star"
  | "ring"
  | "bar";

export interface Badge {
  readonly text: string;
  /** A term, epoch, or view number, which selects one of eight repeating colors. */
  readonly epoch?: number;
  readonly title: string;
}

/** One row of the inspector. */
export interface Field {
  readonly name: string;
  readonly value: string;
  /** Whether the value is on disk, where it survives a crash, or only in memory. */
  readonly durable: boolean;
  readonly help?: string;
}

/** One log entry or stored value. State tables list cells, and the canvas draws them if the node has room for them. */
export interface Cell {
  readonly text: string;
  /** The cell's contents, such as `Oslo`. Shown after `text` if there is room. */
  readonly value?: string;
  /** The column to put this cell in when a table compares several nodes, such as a log index or a key. */
  readonly column?: string;
  readonly epoch?: number;
  /** Whether the cell is final (committed), or could still be lost. */
  readonly settled: boolean;
  readonly title: string;
  /** Whether the cell is in conflict, as with siblings or diverged replicas. */
  readonly conflict?: boolean;
}

/** How a protocol displays a running node. The framework adds the node's clock, timers, disk, and status. */
export interface NodeView extends Parts {
  /** The node's role, such as `leader`, `follower`, or `replica`. */
  readonly role: string;
  readonly tone: Tone;
  readonly shape: Shape;
  readonly isLeader?: boolean;
  readonly badge?: Badge;
  /** The status line under the node: `2 votes, needs 3`. A user says it in a speech bubble. */
  readonly caption?: string;
  /** The tone of the status line. Defaults to `plain`. */
  readonly severity?: Severity;
  readonly fields: readonly Field[];
  readonly cells: readonly Cell[];
  /** The label of the timer whose countdown is drawn as a ring at the node's corner. */
  readonly ring?: string;
  /**
   * The duration that a full countdown ring represents, in µs on the node's clock. Defaults to the timer's duration.
   * Set it if the protocol resumes a partly elapsed timer, so that the ring doesn't jump back to full.
   */
  readonly ringSpan?: number;
}

/** How a message is displayed. */
export interface MessageView {
  readonly glyph: Glyph;
  readonly tone: Tone;
  /** A short label, such as `AppendEntries +1`. */
  readonly label: string;
  /** The value that the message carries, which gives it that value's color instead of its tone's. */
  readonly value?: string;
  /** The label for the send event in a space-time diagram, such as the message's timestamp. */
  readonly mark?: string;
  /** Marks a control message, such as a snapshot marker. Its arrow is dashed in a space-time diagram. */
  readonly control?: true;
  /** The message fields to show in the inspector. */
  readonly fields: readonly { readonly name: string; readonly value: string }[];
}

/**
 * The description of a log event, in a simple version (`eli5`) and a technical one (`expert`), with an optional
 * citation.
 */
export interface Narration {
  /** A short title, such as `election won`. Defaults to the log event's name. */
  readonly label?: string;
  /** The event's label in a space-time diagram, such as its timestamp or the value written. */
  readonly mark?: string;
  /**
   * Marks the event at which the node records its state for a global snapshot. A space-time diagram draws the
   * snapshot's cut as a line through these events.
   */
  readonly cut?: true;
  readonly eli5: string;
  readonly expert: string;
  readonly source?: string;
  /**
   * The event's importance. `turn` is a turning point (such as an election win), `event` deserves a caption, and
   * `detail` appears only in the event log.
   */
  readonly weight: "turn" | "event" | "detail";
}

export interface LegendEntry {
  readonly label: string;
  readonly tone: Tone;
  readonly shape?: Shape;
  readonly glyph?: Glyph;
  /** Makes the entry explain this value's color. */
  readonly value?: string;
}

interface ViewedNode {
  readonly id: NodeId;
  /** Whether only the canvas will show the view, so that `fields` and the cells that it doesn't draw can be left out. */
  readonly isBrief?: boolean;
  /** Whether the node is Byzantine, so that its messages may not match its state. */
  readonly isTraitor?: boolean;
}

/** Describes how to display one kind of node, its messages, and its log events. */
export interface NodeRenderer {
  readonly body: Body;
  /** The space to reserve for parts. With `{}`, the node has only its name and a status line or speech bubble. */
  readonly room: Room;
  /** Overrides how the result of a request is shown at the user, for example to mark a fallback as degraded. `took` is the request's latency in simulated µs, which is unknown in a design with heavy traffic. */
  answer?(result: TraceData["return"], took?: Micros): Partial<Answer>;
  /** Words a request in the story's terms, such as `add milk`. By default, it's written as in a script. */
  request?(operation: Operation): string | undefined;
  /**
   * Returns the color family for a state name such as `up.leader`. Timelines use it to color the periods that a node
   * spent in that state.
   */
  tone?(stateName: string): Tone;
  /**
   * The timers that model random events, each with a description of what happens when it fires, as in
   * `{ mining: "find a block" }`. Their countdowns are hidden, because a real node couldn't know when they will fire.
   */
  readonly randomTimers?: Readonly<Record<string, string>>;
  view(state: unknown, node: ViewedNode): NodeView;
  /**
   * A cheaper version of `view` that omits the inspector rows. The automated search for invariant violations uses it,
   * because it examines thousands of states per second.
   */
  summary?(state: unknown): Omit<NodeView, "fields">;
  /** Returns the view of a crashed node, based on what is on its disk. Only the canvas passes `node`. */
  down(
    disk: Readonly<Record<string, unknown>>,
    node?: ViewedNode,
  ): Pick<NodeView, "cells" | "fields" | "badge"> & Parts;
  /** If `isBrief`, only the canvas will show the view, so its `fields` can be left empty. */
  message(message: Message, isBrief?: boolean): MessageView;
  /** Describes a log event. Returns null if this kind of node has no log event with that name. */
  narrate(name: string, data: Readonly<Record<string, unknown>>, node: NodeId): Narration | null;
}

/** A statechart with a color for each state. The colors come from the node's renderer. */
export interface StyledChart extends Chart {
  readonly states: readonly (ChartState & { readonly tone?: Tone })[];
}
