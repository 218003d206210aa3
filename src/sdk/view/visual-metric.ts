import type { Metric } from "../../sim/monitor.ts";
import type { Micros } from "../../sim/time.ts";
import type { World } from "../../sim/world.ts";
import type { Figure } from "./figure.ts";
import type { Plot } from "./plot.ts";

/** A metric that can also draw what it has measured. The simulator never calls these methods. */
export interface VisualMetric<M = unknown> extends Metric<M> {
  /**
   * Returns when the latest sample was taken, in simulated µs, or null if there has been none. If that was too long
   * ago, the metric's values, table, and plots are marked as stale. A value's own `measuredAt` takes precedence.
   */
  measuredAt?(state: M): Micros | null;
  /** How long a sample stays recent, in simulated µs. Defaults to the window of the lesson's lab. */
  readonly staleAfter?: Micros;
  /** Set this if the metric shows the present state, such as each replica's log, which can't be stale. */
  readonly current?: true;
  /**
   * Returns the measurements as plots, along with any published values for comparison. Called only while a plot is on
   * screen. A lesson's scene refers to a plot by the plot's ID.
   */
  plots?(state: M, world: World): readonly Plot[];
  /**
   * Returns a diagram, or null while there is nothing to draw. A lesson's scene refers to the diagram by the metric's
   * ID.
   */
  figure?(state: M, world: World): Figure | null;
}
