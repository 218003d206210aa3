import type { Caption, PacketFrame, NetworkFrame, NodeFrame } from "../../worker/messages/frame.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import type { Arrow, Face, Outline, Ring } from "../../worker/messages/frame.ts";
import type { CanvasExtension } from "./extension.ts";
import type { Point } from "./geometry.ts";
import type { Highlight } from "./highlight.ts";

/** Something that the user can hover over or select, on the canvas or in any other view. */
export type Target =
  | { readonly type: "node"; readonly id: string }
  | { readonly type: "link"; readonly from: string; readonly to: string }
  | { readonly type: "message"; readonly id: number }
  | { readonly type: "event"; readonly id: number };

/**
 * The active pointer tool.
 * - `direct`: A click acts on a node or link, and drawing a line partitions the network.
 * - `point`: A click only selects.
 * - `cut`: Drawing a line cuts the links that it crosses. The line can start anywhere.
 * - `partition`: Drawing a line partitions the network. The line can start anywhere.
 */
export type Tool = "direct" | "point" | "cut" | "partition";

/** A dropped message, which briefly fades out at the point where it was lost. */
export interface DroppedMessage {
  readonly packet: Pick<PacketFrame, "id" | "from" | "to"> & {
    readonly view: Pick<PacketFrame["view"], "glyph" | "tone" | "label" | "value">;
  };
  /**
   * Why the message was dropped, or null if its label already says why. If null, it doesn't fade while the run is
   * paused.
   */
  readonly reason: string | null;
  readonly at: number;
  /** When the message was dropped, in simulated µs. */
  readonly time: number;
}

/** The latest message that arrived over one direction of a link during a lesson's step. */
export interface Trail extends Pick<PacketFrame["view"], "tone" | "label" | "value"> {
  readonly from: string;
  readonly to: string;
  /** When the message left and when it arrived, in simulated µs. */
  readonly sentAt: number;
  readonly arrivedAt: number;
  /** Whether the trail stands for everything that arrived in its direction. */
  readonly isOnly?: boolean;
}

export interface Insets {
  readonly top: number;
  readonly bottom: number;
}

/** The current state of everything that the canvas draws. Immutable parts can be compared by reference. */
export interface Scene {
  readonly manifest: Manifest;
  /** Simulated µs. */
  readonly time: number;
  readonly nodes: ReadonlyMap<string, NodeFrame>;
  readonly packets: ReadonlyMap<number, PacketFrame>;
  readonly dropped: readonly DroppedMessage[];
  /** The messages that arrived during the lesson's step, in order. It's set only while the step is paused. */
  readonly trails?: readonly Trail[] | undefined;
  readonly network: NetworkFrame;
  readonly caption: Caption | null;
  readonly selected: Target | null;
  readonly pointed: Target | null;
  /** The nodes involved in a violation. */
  readonly highlighted: readonly string[];
  readonly tool: Tool;
  /** Whether the canvas is embedded in another site's page. If so, dragging one finger must still scroll that page. */
  readonly embedded?: boolean;
  /** Whether a click selects a message instead of passing through to its link. */
  readonly selectsMessages?: boolean;
  /** Whether the faded links of a mesh are drawn in full, because the learner has to pick one. */
  readonly showsAllLinks?: boolean | undefined;
  /** Whether this is a step of a lesson, as opposed to a lab or an exercise. */
  readonly isStep?: boolean;
  /** Whether the learner is playing an exercise, where no step picks the messages that matter. */
  readonly isExercise?: boolean;
  /** In a solved exercise, the ID of the node at which the goal was met. */
  readonly deciding?: string | null | undefined;
  /** The link directions that the lesson's step uses, such as `n1>n2`. If it's set, other links may be left out. */
  readonly busy?: ReadonlySet<string> | undefined;
  /** Whether drawing a partition line subdivides the existing groups instead of replacing them. */
  readonly divide: boolean;
  /** Whether cuts and partitions delay messages until the link heals, as with TCP, instead of dropping them. */
  readonly overTcp?: boolean;
  /**
   * The playback speed, in simulated seconds per real second. A message shows its label if it moves slowly enough to read.
   */
  readonly speed: number;
  readonly playing: boolean;
  /** Whether playback is dropping frames, in which case the canvas skips optional work. */
  readonly lagging?: boolean;
  /** Whether the user is dragging the playhead, which shows transitions as playback does. */
  readonly scrubbing?: boolean;
  /** Whether a figure has replaced the canvas, which then downloads and draws nothing. */
  readonly isHidden?: boolean;
  /** The URL of the folder that has the emblems, ending in a slash. */
  readonly emblemFolder: string;
  readonly dark: boolean;
  readonly reducedMotion: boolean;
  /** Whether to draw everything 50% larger, for a lecture hall. */
  readonly presenter: boolean;
  /** Whether the canvas is shown on a projector. If so, the minimum text size depends on the screen's size. */
  readonly projected?: boolean;
  /** The nodes and links that the lesson highlights. The nodes get a spotlight, and other links are dimmed. */
  readonly highlight: Highlight | null;
  /** The nodes whose timers are drawn as rings. */
  readonly rings: "all" | readonly string[];
  readonly outlines: readonly Outline[];
  readonly arrows: readonly Arrow[];
  /** The hash ring that the nodes stand around, if the scenario has one. */
  readonly hashRing?: Ring | undefined;
  /** Returns a node's display name. Defaults to its ID. Passing a different function lays the nodes out again. */
  readonly nameOf?: (id: string) => string;
  /** Replaces the node IDs in tooltips and screen reader labels. It changes only when `nameOf` does. */
  readonly rename?: (text: string) => string;
  /** Replaces the canvas's own words, such as `partition`. It changes only when `nameOf` does. */
  readonly reword?: (text: string) => string;
  /** Returns the face of a node that's drawn as a character. It changes only when `nameOf` does. */
  readonly faceOf?: ((id: string) => Face | undefined) | undefined;
  /** Whether to hide message labels and status lines, as a young child's level does. */
  readonly quiet?: boolean;
  /** Whether to use the node positions exactly as given, instead of spreading the nodes out to fill the canvas. */
  readonly exact?: boolean;
  /** The height of the overlays (metrics, legend) at the top and bottom edges, in CSS pixels. Nodes stay clear of them. */
  readonly insets?: Insets;
  /** In the Sandbox, the code that arranges, decorates, and edits the design. */
  readonly extension?: CanvasExtension;
  /** Changes whenever the extension's own state needs a redraw. */
  readonly revision?: string;
}

/** Returns a node's label on the canvas. */
export function nameOf(scene: Pick<Scene, "nameOf">, id: string): string {
  return scene.nameOf?.(id) ?? id;
}

/** Returns whether the scene's nodes stand on the world map. */
export function hasMap({ manifest }: Pick<Scene, "manifest">): boolean {
  return manifest.nodes.some(({ city }) => city);
}

/** The callbacks for user input on the canvas. Interventions are passed as script lines, such as `cut n1>n2`. */
export interface CanvasHandlers {
  act(text: string): void;
  select(target: Target | null): void;
  point(target: Target | null): void;
  /** Returns what a click on the target does with the `direct` tool, or null if the click only selects it. */
  clickAction?(target: Target): { readonly description: string; readonly line: string } | null;
  /** Says what selecting the target does, such as `crash` in an exercise, or returns null if it does nothing more. */
  describeSelection?(target: Target): string | null;
  /** Opens the inspector. If this callback is omitted, the hover tooltip has no “Inspect” button. */
  inspect?(target: Target): void;
  /** Pauses the simulation while the user drags a message. Returns a function to call when the message is released. */
  hold(): () => void;
  /** Opens the target's context menu at a point in client coordinates. */
  menu(target: Target, at: Point): void;
}

export interface CanvasView {
  /** The canvas element, for exporting images and video clips. */
  readonly canvas: HTMLCanvasElement;
  update(scene: Scene): void;
  /** Draws the scene again, and asks the handlers again what a click does. */
  refresh(): void;
  /** Keeps the picture as it is until the next update. If the canvas is resized meanwhile, the picture is only scaled. */
  freeze(): void;
  /** Returns the current frame as a standalone SVG document. */
  svg(): Promise<string>;
  destroy(): void;
}

/** Lets the canvas postpone its work until the page has visibly responded to a tap. */
export interface Taps {
  /** True from a tap until the page has painted its response. The canvas doesn't draw during that time. */
  readonly answering: boolean;
  /** Calls `act` once the page has painted its response to a tap, or immediately if no response is pending. */
  after(act: () => void): void;
}
