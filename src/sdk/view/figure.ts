/**
 * Figures: live diagrams shown next to a lesson's scenes. A protocol supplies only the data, such as votes,
 * acknowledgments, or lease periods, and the UI draws it. Cells and spans are colored by role or by term, like
 * everything on the canvas.
 */
import type { NodeId } from "../../sim/behavior.ts";
import type { Micros } from "../../sim/time.ts";
import type { Bars, Cards } from "./close-up.ts";
import type { Illustration } from "./illustration.ts";
import type { Severity } from "./parts.ts";
import type { Tone } from "./view.ts";

export type Figure =
  | Outlines
  | Arrows
  | Table
  | Cards
  | Bars
  | Illustration
  | Timelines
  | Intervals
  | Spacetime
  | Tree
  | Graphs
  | HashTree
  | Ring
  | Waterfall
  | Log;

/** Outlines drawn around groups of nodes, directly on the canvas. */
export interface Outlines {
  readonly type: "outlines";
  readonly outlines: readonly Outline[];
}

/** One group of nodes, such as a quorum. */
export interface Outline {
  readonly nodes: readonly NodeId[];
  readonly label: string;
  readonly tone: "write" | "read";
  /** Whether the group has fewer nodes than it needs. If so, the outline is dashed. */
  readonly incomplete: boolean;
}

/** Arrows that stay on the canvas to show a relationship between nodes, such as which node passed news to which. */
export interface Arrows {
  readonly type: "arrows";
  readonly arrows: readonly Arrow[];
}

export interface Arrow {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly tone: Tone;
}

/** Aligned rows of cells for comparing logs, votes, or replicas. */
export interface Table {
  readonly type: "table";
  readonly title: string;
  /** The column headings, if any. */
  readonly columns?: readonly string[];
  readonly rows: readonly TableRow[];
  /** A summary shown below the table, such as `2 of 3`. */
  readonly below?: string;
  /** A sentence shown with the table. If a computed value is left out, it names the assumption that fails. */
  readonly note?: string;
  /** Whether there is no recent data behind the table. `readFigures` sets this; metrics don't. */
  readonly stale?: boolean;
}

export interface TableRow {
  readonly label: string;
  /** Null leaves a cell empty. */
  readonly cells: readonly (TableCell | null)[];
  /** A word or two shown after the row. */
  readonly note?: string;
}

export interface TableCell extends Color {
  /** The text breaks only at a `\n`. */
  readonly text: string;
  /** `open` marks a value that isn't final yet. `gone` strikes it through. */
  readonly state?: "open" | "gone";
}

/**
 * A color, chosen either by a node's role (`tone`) or by a term, epoch, or version number (`epoch`). If neither is set,
 * the default text color is used.
 */
export interface Color {
  readonly tone?: Tone;
  readonly epoch?: number;
}

/** Parallel timelines on a shared time axis, one for each node or resource. */
export interface Timelines {
  readonly type: "times";
  readonly title: string;
  readonly from: Micros;
  readonly to: Micros;
  /** Whether the axis counts from `from`, like a stopwatch. Otherwise, it shows the time since the run began. */
  readonly stopwatch?: true;
  readonly lines: readonly Timeline[];
  readonly below?: string;
}

export interface Timeline {
  readonly label: string;
  readonly spans: readonly (Color & {
    readonly from: Micros;
    /** Null if the span hasn't ended. */
    readonly to: Micros | null;
    readonly text?: string;
    readonly state?: "open" | "gone";
  })[];
  readonly marks?: readonly (Color & { readonly at: Micros; readonly text: string })[];
}

/** Readings on a shared number line, each with the interval that its owner is sure of, such as clocks with error bars. */
export interface Intervals {
  readonly type: "intervals";
  readonly title: string;
  /** The values at the two ends of the line. Anything beyond them is drawn at the edge. */
  readonly from: number;
  readonly to: number;
  readonly rows: readonly (Color & {
    readonly label: string;
    readonly at: number;
    /** How far the interval extends on each side of `at`. With 0, the reading is only a dot. */
    readonly margin: number;
    /** A few words to write above the dot. */
    readonly text: string;
    /** Draws the row in red, as when its interval misses the true value. */
    readonly wrong?: boolean;
  })[];
  /** The labels under the line. */
  readonly ticks: readonly { readonly at: number; readonly text: string }[];
  /** Up to two vertical lines across all rows. The first one is labeled above the rows, and the second one below. */
  readonly lines: readonly (Color & { readonly at: number; readonly text: string })[];
  readonly below?: string;
}

/**
 * A waterfall chart of one distributed trace, with each span drawn below its parent. Times are µs from the trace's
 * start.
 */
export interface Waterfall {
  readonly type: "waterfall";
  readonly title: string;
  /** The duration that the chart's full width represents. */
  readonly length: Micros;
  readonly spans: readonly {
    readonly label: string;
    /** The number of ancestors that the span has. */
    readonly depth: number;
    readonly start: Micros;
    readonly duration: Micros;
    readonly failed: boolean;
    /** The color of a span that didn't fail. */
    readonly tone?: Tone;
  }[];
  readonly below?: string;
}

/** Log lines written by nodes, oldest first. */
export interface Log {
  readonly type: "log";
  readonly title: string;
  readonly lines: readonly {
    readonly node: NodeId;
    readonly level: "warn" | "error";
    readonly text: string;
    /** An identifier shared by related lines, such as a trace ID. */
    readonly tag: string;
    /** The tag's color. */
    readonly epoch: number;
  }[];
  readonly below?: string;
}

/**
 * A space-time diagram, with a line for each process, a dot for each event, and a slanted line for each message. Time
 * runs from left to right.
 */
export interface Spacetime {
  readonly type: "spacetime";
  readonly title: string;
  readonly from: Micros;
  readonly to: Micros;
  readonly processes: readonly {
    readonly id: NodeId;
    /** The periods during which the process was down. `to` is null if it is still down. */
    readonly down: readonly { readonly from: Micros; readonly to: Micros | null }[];
  }[];
  /** The events in chronological order. */
  readonly events: readonly SpacetimeEvent[];
  readonly messages: readonly SpacetimeMessage[];
  readonly below?: string;
}

export interface SpacetimeEvent {
  readonly node: NodeId;
  readonly at: Micros;
  /** The event's label, such as its timestamp or the value written. */
  readonly mark?: string;
  /**
   * Whether the process records its state for a global snapshot at this event. The diagram draws the snapshot's cut as
   * a line through these events, using the last one from each process.
   */
  readonly cut?: true;
  readonly lit: boolean;
}

export interface SpacetimeMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The indexes of the send and receive events in `events`. `receipt` is null until the message is received. */
  readonly sending: number;
  readonly receipt: number | null;
  /** When the message arrives, or would have arrived if it hadn't been lost. */
  readonly arrives: Micros;
  /** How far the message has traveled, from 0 to 1. By default, it moves at a constant speed until `arrives`. */
  readonly progress?: number;
  /**
   * Marks a message that crosses the cut. A `forward` one is in transit in the snapshot. A `backward` one is received
   * before the cut but sent after it, so both it and the cut are drawn in red. Its `label` is always shown.
   */
  readonly crosses?: "forward" | "backward";
  readonly lost: boolean;
  /** Marks a control message, as opposed to an application message. It is drawn dashed. */
  readonly control?: true;
  readonly label: string;
  readonly lit: boolean;
}

/** The blocks of a blockchain, including all forks. */
export interface Tree {
  readonly type: "tree";
  readonly title: string;
  /** The blocks to draw. When several blocks share a parent, the first one is drawn in the same row as the parent. */
  readonly blocks: readonly TreeBlock[];
  readonly below?: string;
}

export interface TreeBlock extends Color {
  readonly id: string;
  /** The ID of the parent block, which doesn't have to be in `blocks`. */
  readonly parent: string | null;
  readonly height: number;
  /** The node that created the block. */
  readonly by: string;
  /** A short label for something of interest in the block, such as a payment. It holds about nine characters. */
  readonly mark?: string;
  /** Outlines the block in red, because it's involved in a violation. */
  readonly conflict?: boolean;
  /**
   * `open` marks a block that is deliberately withheld from other nodes. `gone` marks a block on a fork that no node
   * follows.
   */
  readonly state?: "open" | "gone";
  /** The nodes whose chain ends at this block. */
  readonly followers: readonly NodeId[];
}

/** One or two small directed graphs, side by side, such as a precedence graph and a wait-for graph. */
export interface Graphs {
  readonly type: "graphs";
  readonly title: string;
  readonly graphs: readonly Graph[];
}

/** A directed graph. Up to four vertices fit. */
export interface Graph {
  /** A heading, for a figure that has two graphs. */
  readonly title?: string;
  /** `note` is a second line of about nine characters, and `open` dashes a vertex that isn't final. */
  readonly vertices: readonly (Color & {
    readonly id: string;
    readonly label: string;
    readonly note?: string;
    readonly open?: boolean;
  })[];
  /** The edges between vertex IDs. One that's a `conflict` is red. Labels are left out of a crowded figure. */
  readonly edges: readonly {
    readonly from: string;
    readonly to: string;
    readonly label: string;
    readonly conflict?: boolean;
  }[];
  /** What the graph shows, in a few words. It's red if any edge is. */
  readonly verdict: string;
}

/** The Merkle trees of several replicas, overlaid. */
export interface HashTree {
  readonly type: "hashes";
  readonly title: string;
  readonly owners: readonly NodeId[];
  /** The levels of the tree, starting at the root. Each level has twice as many nodes as the one above it. */
  readonly levels: readonly (readonly {
    /** Each replica's hash at this position in the tree, shortened for display, in the order of `owners`. Empty if unknown. */
    readonly hashes: readonly string[];
    readonly differs: boolean;
    /** Whether the replicas have exchanged their hashes for this position in the tree. */
    readonly compared: boolean;
  }[])[];
  /** One label for each leaf of the tree, naming the keys in that leaf. */
  readonly leaves: readonly string[];
}

/**
 * A hash ring, which the canvas draws. Nodes have positions on a circle, and each key belongs to the first node
 * clockwise from it. Positions are fractions of the circle, clockwise from the top.
 */
export interface Ring {
  readonly type: "ring";
  readonly nodes: readonly RingNode[];
  /** The nodes' positions, in clockwise order. If there are none, each node's keys are drawn in a pile. */
  readonly points: readonly RingPoint[];
  readonly keys: readonly RingKey[];
  /** Two short lines for the middle, such as “12 of 16” and “keys moved.” */
  readonly headline?: {
    readonly title: string;
    readonly text: string;
    readonly severity?: Severity;
  };
  /** The ID of the key that was requested, and the positions that an arrow from it points to. */
  readonly lookup?: { readonly key: string; readonly stops: readonly number[] };
}

export interface RingNode {
  readonly id: NodeId;
  /** An index into the color palette for terms and epochs. The node's keys and arcs are drawn in that color. */
  readonly epoch: number;
  /** The node's position, if it has only one. Otherwise, the nodes are evenly spaced. */
  readonly at?: number;
  /** One or two characters to write in front of the node, such as its position. */
  readonly label?: string;
  /** Marks a node that isn't a member right now. */
  readonly spare?: boolean;
}

/** The owner of a key or an arc. */
export interface RingOwnership {
  readonly node: NodeId;
  /**
   * Whether the key or arc is unavailable, either because it is still being transferred to its owner or because the
   * owner is down.
   */
  readonly open?: boolean;
}

export interface RingPoint {
  /** The position, as a fraction of the circle clockwise from the top. */
  readonly at: number;
  readonly arc: RingOwnership;
}

export interface RingKey extends RingOwnership {
  readonly id: string;
  readonly label: string;
  /** The name of a picture in `public/emblems/`, which is drawn in place of the label. */
  readonly emblem?: string;
  readonly at: number;
  /** Whether the key used to belong to another node. */
  readonly moved?: boolean;
  /** The ID of the message that is carrying the key to its new owner. */
  readonly carrier?: number;
  /** A sentence or two explaining the key's placement. */
  readonly why: string;
}
