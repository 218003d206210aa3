/**
 * Pictures of a lesson's idea, drawn live beside its scenes. A protocol gives data only: who has confirmed, what each server has
 * voted, when which lease ran. Cells and spans are coloured as everything on the stage is: by role, or by term.
 */
import type { NodeId } from "../../sim/behavior.ts";
import type { Micros } from "../../sim/time.ts";
import type { Tone } from "./view.ts";

export type Figure =
  | Outlines
  | Arrows
  | Table
  | TimeLines
  | Spacetime
  | Tree
  | HashTree
  | Ring
  | Waterfall
  | Log;

/** Groups of nodes, drawn around them on the stage itself. */
export interface Outlines {
  readonly type: "outlines";
  readonly outlines: readonly Outline[];
}

/** Nodes that belong together. */
export interface Outline {
  readonly nodes: readonly NodeId[];
  readonly label: string;
  readonly tone: "write" | "read";
  /** Fewer than it takes: drawn with a broken line. */
  readonly incomplete: boolean;
}

/** Arrows between nodes that stay on the stage: who told whom. */
export interface Arrows {
  readonly type: "arrows";
  readonly arrows: readonly Arrow[];
}

export interface Arrow {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly tone: Tone;
}

/** Rows of cells under each other, so that they can be compared: logs, votes, copies. */
export interface Table {
  readonly type: "table";
  readonly title: string;
  /** Over the cells; none where they need no name. */
  readonly columns?: readonly string[];
  readonly rows: readonly TableRow[];
  /** What it adds up to: `2 of 3`. */
  readonly below?: string;
}

export interface TableRow {
  readonly label: string;
  /** Null: nothing stands there. */
  readonly cells: readonly (TableCell | null)[];
  /** Behind the row, in a word or two. */
  readonly note?: string;
}

export interface TableCell extends Color {
  readonly text: string;
  /** `open`: not settled yet. `gone`: struck through. */
  readonly state?: "open" | "gone";
}

/** As a role, or as a term, epoch or version; neither for plain ink. */
export interface Color {
  readonly tone?: Tone;
  readonly epoch?: number;
}

/** What lasted how long, in one line for each node or thing, over the same time. */
export interface TimeLines {
  readonly type: "times";
  readonly title: string;
  readonly from: Micros;
  readonly to: Micros;
  readonly lines: readonly TimeLine[];
  readonly below?: string;
}

export interface TimeLine {
  readonly label: string;
  readonly spans: readonly (Color & {
    readonly from: Micros;
    /** Null: it lasts still. */
    readonly to: Micros | null;
    readonly text?: string;
    readonly state?: "open" | "gone";
  })[];
  readonly marks?: readonly (Color & { readonly at: Micros; readonly text: string })[];
}

/** The spans of one trace, each below its parent. Times are µs from the trace's start. */
export interface Waterfall {
  readonly type: "waterfall";
  readonly title: string;
  /** What the whole width stands for. */
  readonly length: Micros;
  readonly spans: readonly {
    readonly label: string;
    /** How many ancestors it has. */
    readonly depth: number;
    readonly start: Micros;
    readonly duration: Micros;
    readonly failed: boolean;
  }[];
  readonly below?: string;
}

/** Lines that nodes have written, the oldest first. */
export interface Log {
  readonly type: "log";
  readonly title: string;
  readonly lines: readonly {
    readonly node: NodeId;
    readonly level: "warn" | "error";
    readonly text: string;
    /** What lines that belong together share: a trace id. */
    readonly tag: string;
  }[];
  readonly below?: string;
}

/** A space–time diagram: a line for each process, a dot for each event, a slanted line for each message. Time runs to the right. */
export interface Spacetime {
  readonly type: "spacetime";
  readonly title: string;
  readonly from: Micros;
  readonly to: Micros;
  readonly processes: readonly {
    readonly id: NodeId;
    /** When it was down; to null: it still is. */
    readonly down: readonly { readonly from: Micros; readonly to: Micros | null }[];
  }[];
  /** In the order in which they happened. */
  readonly events: readonly SpacetimeEvent[];
  readonly messages: readonly SpacetimeMessage[];
  readonly below?: string;
}

export interface SpacetimeEvent {
  readonly node: NodeId;
  readonly at: Micros;
  /** What stands there: its timestamp, the value that was written. */
  readonly mark?: string;
  /** The cut passes through it, unless it does through a later event of the same process. */
  readonly cut?: true;
  readonly lit: boolean;
}

export interface SpacetimeMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  /** Its sending and its receipt, by their places among the events; null while it has not been received. */
  readonly sending: number;
  readonly receipt: number | null;
  /** When it arrives or would have arrived. */
  readonly arrives: Micros;
  /** How far it has come, 0 to 1. */
  readonly progress: number;
  readonly lost: boolean;
  /** Drawn dashed: it serves the protocol, not the application. */
  readonly control?: true;
  readonly label: string;
  readonly lit: boolean;
}

/** What stands on what, with all branches: the blocks of a chain. */
export interface Tree {
  readonly type: "tree";
  readonly title: string;
  /** Of several on the same one, the first goes straight on. */
  readonly blocks: readonly TreeBlock[];
  /** What the marks mean. */
  readonly key?: string;
  readonly below?: string;
}

export interface TreeBlock extends Color {
  readonly id: string;
  /** The one that it stands on; it need not be among the blocks. */
  readonly parent: string | null;
  readonly height: number;
  /** Who made it. */
  readonly by: string;
  /** A sign for something in it. */
  readonly mark?: string;
  /** `open`: not known to all, on purpose. `gone`: on a branch that nobody follows. */
  readonly state?: "open" | "gone";
  /** Who follows the branch that ends here. */
  readonly followers: readonly NodeId[];
}

/** The Merkle trees of several replicas, laid over each other. */
export interface HashTree {
  readonly type: "hashes";
  readonly title: string;
  readonly owners: readonly NodeId[];
  /** The root's level first; each has twice the nodes of the one above. */
  readonly levels: readonly (readonly {
    /** A few digits for each owner. */
    readonly hashes: readonly string[];
    readonly differs: boolean;
    /** The owners have exchanged this hash. */
    readonly compared: boolean;
  }[])[];
  /** What each leaf covers. */
  readonly leaves: readonly string[];
}

/** A hash ring: nodes at their places on a circle, and keys that belong to the first node clockwise. */
export interface Ring {
  readonly type: "ring";
  readonly title: string;
  readonly nodes: readonly RingNode[];
  /** The places of the nodes, clockwise, with the arc that ends at each; none where nodes have no places. */
  readonly points: readonly RingPoint[];
  readonly keys: readonly RingKey[];
  /** What the picture is about: `12`, “of 48 keys have moved”. */
  readonly sum?: { readonly value: string; readonly text: string };
  /** The key whose way to its node is drawn while nobody points at another. */
  readonly key?: string;
}

export interface RingNode {
  readonly id: NodeId;
  /** The colour of all that it has: an epoch's. */
  readonly epoch: number;
  readonly keys: number;
  readonly state?: "down" | "gone";
}

/** Whose a key or an arc is. */
export interface Owned {
  readonly node: NodeId;
  /** Nobody answers for it now: it is on its way to that node, or the node is down. */
  readonly open?: boolean;
}

export interface RingPoint {
  /** Clockwise from the top, as a share of the circle. */
  readonly at: number;
  readonly node: NodeId;
  readonly arc: Owned;
}

export interface RingKey extends Owned {
  readonly id: string;
  readonly at: number;
  /** It had another node before. */
  readonly moved?: boolean;
  /** Where it belongs: the first node clockwise, and those behind it that keep a copy. */
  readonly to: readonly NodeId[];
  /** Why it is there, in a sentence or two. */
  readonly why: string;
}
