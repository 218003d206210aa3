/**
 * How protocols show themselves: plain data that crosses to the page. A protocol's `view.ts` makes it; stage and
 * panels draw it without knowing the protocol.
 */
import type { Message, NodeId } from "../../sim/behavior.ts";
import type { Chart, ChartState } from "../../sim/chart.ts";

/** A role's colour family in the look's tokens. */
export type Tone = "leader" | "follower" | "candidate" | "crashed" | "traitor" | "client" | "plain";
/** A role's outline, so that colour never speaks alone. */
export type Shape = "circle" | "hexagon" | "dashed" | "square" | "diamond" | "rounded";
/** A message kind's mark. */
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
  /** For terms, epochs and views: picks the colour of the cycle of eight. */
  readonly epoch?: number;
  readonly title: string;
}

/** One row of the inspector. */
export interface Field {
  readonly name: string;
  readonly value: string;
  /** On disk (survives a crash) or in memory. */
  readonly durable: boolean;
  readonly help?: string;
}

/** One cell of a log or of a store's contents, drawn under the node. */
export interface Cell {
  readonly text: string;
  /** What it holds, written behind the text where there is room: `Oslo`. */
  readonly value?: string;
  /** Its place among the others', where the contents of several nodes stand side by side: a log's index, a key. */
  readonly column?: string;
  readonly epoch?: number;
  /** Settled (committed) or still at risk. */
  readonly settled: boolean;
  readonly title: string;
  /** In conflict: siblings, divergence. */
  readonly conflict?: boolean;
}

/** What a protocol says of a node that is up. The kernel adds clock, timers, disk and status. */
export interface NodeView {
  /** `leader`, `follower`, `replica`, …. */
  readonly role: string;
  readonly tone: Tone;
  readonly shape: Shape;
  readonly isLeader?: boolean;
  readonly badge?: Badge;
  /** One short line under the node: `2 votes, needs 3`. */
  readonly caption?: string;
  readonly fields: readonly Field[];
  readonly cells: readonly Cell[];
  /** The label of the timer drawn as the node's ring. */
  readonly ring?: string;
  /** What the whole ring stands for, in local µs, where the timer is set anew for what is left; else as long as it was set for. */
  readonly ringSpan?: number;
}

/** How a message kind shows. */
export interface MessageView {
  readonly glyph: Glyph;
  readonly tone: Tone;
  /** Short: `AppendEntries +1`. */
  readonly label: string;
  /** Stands at its sending in a space–time diagram: the timestamp that it carries. */
  readonly mark?: string;
  /** It serves the protocol and not the application, like a marker: its arrow there is dashed. */
  readonly control?: true;
  /** Every field worth reading, for the inspector. */
  readonly fields: readonly { readonly name: string; readonly value: string }[];
}

/** A sentence at both levels, and where the paper says so. */
export interface Narration {
  /** A few words: `election won`. The note's own name where it is left out. */
  readonly label?: string;
  /** Stands at the event in a space–time diagram: its timestamp, the value that was written. */
  readonly mark?: string;
  /** The node records its state here: the cut of a space–time diagram passes through the event. */
  readonly cut?: true;
  readonly eli5: string;
  readonly expert: string;
  readonly source?: string;
  /** How loudly: `turn` changes the story (an election won), `event` is worth the caption, `detail` only the log. */
  readonly weight: "turn" | "event" | "detail";
}

export interface LegendEntry {
  readonly label: string;
  readonly tone: Tone;
  readonly shape?: Shape;
  readonly glyph?: Glyph;
  readonly isLeader?: boolean;
}

/** The presentation of one kind of node. */
export interface NodeRenderer {
  /** The colour family of a node in a mode (a path such as `up.leader`), for bands of state over time. */
  tone?(stateName: string): Tone;
  /**
   * Timers that stand for chance, with what happens when they ring: `{ mining: "find a block" }`. Nobody can know when, so they are not
   * shown while they run.
   */
  readonly chance?: Readonly<Record<string, string>>;
  view(state: unknown, node: { readonly id: NodeId }): NodeView;
  /** The view without the inspector's rows, which cost most of it: for the search, which looks at thousands of states a second. */
  glance?(state: unknown): Omit<NodeView, "fields">;
  /** How a node of this kind shows while it is down, from what its disk still holds. */
  down(disk: Readonly<Record<string, unknown>>): Pick<NodeView, "cells" | "fields" | "badge">;
  message(message: Message): MessageView;
  /** Null when this kind has no such note. */
  narrate(name: string, data: Readonly<Record<string, unknown>>, node: NodeId): Narration | null;
}

/** A statechart whose states carry the colors that the node's presenter gives them. */
export interface StyledChart extends Chart {
  readonly states: readonly (ChartState & { readonly tone?: Tone })[];
}
