import type { PacketFrame, TraceRow } from "../../../worker/messages/frame.ts";
import type { Cone } from "../../../worker/messages/happened-before.ts";
import type { Manifest } from "../../../worker/messages/manifest.ts";
import type { Names } from "../../../worker/messages/names.ts";
import type { Palette } from "../colors.ts";
import type { Target } from "../scene.ts";
import type { TraceIndex } from "./trace-index.ts";
import type { Layout } from "./layout.ts";
import type { TimeRange } from "./time-range.ts";

/** The current state of everything that the diagram shows. Immutable parts can be compared by reference. */
export interface SpacetimeScene {
  readonly manifest: Manifest;
  readonly names?: Names | null;
  /**
   * All trace events of the run's current branch, including those after the playhead. The array may grow in place, in
   * which case `revision` changes.
   */
  readonly rows: readonly TraceRow[];
  readonly revision: number;
  /** The playhead's time, in simulated µs. */
  readonly time: number;
  /** The latest time that the simulation has reached, in simulated µs. */
  readonly end: number;
  /** The ID of the last event that has happened as of the playhead. */
  readonly event: number;
  readonly packets: ReadonlyMap<number, PacketFrame>;
  readonly selected: Target | null;
  readonly pointed: Target | null;
  readonly playing: boolean;
  readonly dark: boolean;
}

/** How many events happened before the selected event, happened after it, or are concurrent with it. */
export interface ConeCounts {
  readonly event: number;
  readonly past: number;
  readonly future: number;
  readonly concurrent: number;
}

/** The callbacks for user input on the diagram. */
export interface SpacetimeHandlers {
  select(target: Target | null): void;
  point(target: Target | null): void;
  /** Called with a time in simulated µs as the user drags the playhead. `rest` is called when the drag ends. */
  seek(time: number): void;
  rest(): void;
  /** Returns where the playhead will be once the pending seeks have finished, in simulated µs. */
  destination(): number;
  /** Seeks to just after an event. */
  visit(event: number): void;
  /** Asks the page to show the chain of events that caused this event. */
  why(event: number): void;
  /**
   * Called with the number of events that are before, after, and concurrent with the selected event. `counts` is null
   * if no event is selected.
   */
  cone(counts: ConeCounts | null): void;
  /** Called when the diagram starts or stops following the playhead. */
  follows(on: boolean): void;
}

export interface Spacetime {
  update(scene: SpacetimeScene): void;
  destroy(): void;
  /** Zooms out if `factor` is above 1, and in if it's below 1. */
  zoomBy(factor: number): void;
  /** Zooms to fit the whole run. */
  fit(): void;
  setFollow(on: boolean): void;
  /** Returns the visible time range as a standalone SVG document. */
  svg(): Promise<string>;
}

/** The inputs for drawing the diagram. */
export interface View {
  readonly scene: SpacetimeScene;
  readonly traceIndex: TraceIndex;
  readonly layout: Layout;
  readonly range: TimeRange;
  readonly palette: Palette;
  readonly cone: Cone | null;
}

/**
 * An item's causal relation to the selected event. `aside` means concurrent, and `none` means that no event is
 * selected.
 */
export type Side = "none" | "past" | "future" | "aside";

/** Returns a label with display names in place of node IDs. */
export function named({ names }: SpacetimeScene, label: string): string {
  return names?.rename(label) ?? label;
}
