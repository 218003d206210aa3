import type { NodeId } from "../../sim/behavior.ts";
import type { City } from "./cities.ts";
import type { Faces } from "./faces.ts";
import type { LegendEntry, NodeRenderer } from "./view.ts";
import type { VisualMetric } from "./visual-metric.ts";

/** A node's position on the canvas, as fractions of the canvas's width and height. */
export interface Position {
  readonly x: number;
  readonly y: number;
}

/** A key figure, such as a schedule or a block tree, that shares the stage with the nodes. */
export interface Board {
  /** The ID of a metric that draws a figure, or the name of a built-in figure. */
  readonly figure: string;
  /** Where the figure goes. A phone always puts it below the nodes, and two runs always put it on their right. */
  readonly side: "right" | "below";
}

/** The part of a scenario that says how it is drawn. */
export interface ScenarioView {
  /**
   * The renderer for each kind of node, keyed by `NodeSpec.kind`. It also renders the node's messages and log events.
   */
  readonly renderers: Readonly<Record<string, NodeRenderer>>;
  readonly layout: Readonly<Record<NodeId, Position>>;
  /** The positions on a phone. If omitted, the canvas turns or repacks `layout`. */
  readonly portrait?: Readonly<Record<NodeId, Position>>;
  /**
   * The names that the page shows in place of node IDs, such as `{ c1: "Alice", n1: "Web 1" }`. Scripts, links, and
   * claims keep the IDs. Entries for nodes that the scenario lacks are ignored.
   */
  readonly names?: Readonly<Record<NodeId, string>>;
  /**
   * The names at the “Like I’m five” level, which fall back to `names`. A key that isn't a node ID renames that word
   * or phrase on the canvas, in figures, and on controls, as in `{ n1: "Owl", partition: "wall" }`.
   */
  readonly childNames?: Readonly<Record<string, string>>;
  /**
   * The faces of the child's characters, by their names in `childNames` or `names`, as in `{ girl: ["Rosa"] }`. A
   * character that's named after one of the kit's animals, such as `Owl`, has that face without being listed.
   */
  readonly childFaces?: Faces;
  /**
   * What the red flag on the stage says while an invariant is violated, by the invariant's ID. Each label says what went
   * wrong in the story's words, and it must be true of every violation of that invariant.
   */
  readonly violations?: ViolationLabels;
  /**
   * A small picture of what each node is in the story, by node ID or kind, as in `{ shop: "convenience-store" }`. The
   * value names a file in `public/emblems/`. A machine wears its emblem on a corner, and a person holds it.
   */
  readonly emblems?: Readonly<Record<string, string>>;
  /** Returns whether the link between two nodes is drawn only while it carries a message or has a fault of its own. */
  isSpareLink?(a: NodeId, b: NodeId): boolean;
  /** Where nodes are on Earth. If a scene shows any of these nodes, the canvas draws a world map behind them. */
  readonly cities?: Readonly<Record<NodeId, City>>;
  /** The ID of a metric whose figure is a hash ring. The canvas draws that ring and arranges its nodes around it. */
  readonly hashRing?: string;
  /** The key figure in the lab. Outlines and arrows are drawn on the nodes themselves. */
  readonly board?: Board;
  readonly legend: readonly LegendEntry[];
  /** The initial playback speed, in simulated seconds per real second. */
  readonly pace: number;
  /** The scenario's metrics, including their plots and figures. */
  readonly metrics: readonly VisualMetric[];
  /** The IDs of the metrics whose figures the lab shows under “Dashboard”. Defaults to none. */
  readonly dashboard?: readonly string[];
}

/** The two labels of each invariant's flag, by the invariant's ID. */
export type ViolationLabels = Readonly<Record<string, readonly [student: string, child: string]>>;
