import type { NodeId } from "../../kernel/behavior.ts";
import type { LegendEntry, Presenter } from "./view.ts";
import type { VisualMeter } from "./visual-meter.ts";

/** A node's position on the canvas, as fractions of the canvas's width and height. */
export interface Place {
  readonly x: number;
  readonly y: number;
}

/** The part of a scenario that says how it is drawn. */
export interface ScenarioView {
  /** How each kind of node, its messages, and its log events are shown, by `NodeSpec.kind`. */
  readonly presenters: Readonly<Record<string, Presenter>>;
  readonly layout: Readonly<Record<NodeId, Place>>;
  readonly legend: readonly LegendEntry[];
  /** The initial playback speed, in simulated seconds per wall second. */
  readonly pace: number;
  /** The scenario's metrics, including their plots and figures. */
  readonly meters: readonly VisualMeter[];
  /** The IDs of the metrics whose figures the lab shows under “Dashboard”. Defaults to none. */
  readonly dashboard?: readonly string[];
}
