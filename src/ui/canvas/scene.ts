import type { Caption, PacketFrame, NetworkFrame, NodeFrame } from "../../worker/messages/frame.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import type { Arrow, Outline } from "../../worker/messages/frame.ts";
import type { Point } from "./geometry.ts";
import type { Highlight } from "./highlight.ts";

/** Something that the user can hover over or select, on the canvas or in any other view. */
export type Target =
  | { readonly type: "node"; readonly id: string }
  | { readonly type: "link"; readonly from: string; readonly to: string }
  | { readonly type: "message"; readonly id: number }
  | { readonly type: "event"; readonly id: number };

/**
 * What the pointer does on the canvas. With `direct`, a click acts on a node or a link and a stroke partitions the network. With
 * `point`, a click only selects. With `cut` and `partition`, a stroke can start anywhere.
 */
export type Tool = "direct" | "point" | "cut" | "partition";

/** A dropped message, which briefly fades out at the point where it was lost. */
export interface DroppedMessage {
  readonly packet: Pick<PacketFrame, "id" | "from" | "to"> & {
    readonly view: Pick<PacketFrame["view"], "glyph" | "tone" | "label">;
  };
  /** Why the message was dropped. If null, the message stays visible and its label gives the reason. */
  readonly reason: string | null;
  readonly at: number;
  /** When the message was dropped, in simulated µs. */
  readonly time: number;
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
  readonly network: NetworkFrame;
  readonly caption: Caption | null;
  readonly selected: Target | null;
  readonly pointed: Target | null;
  /** The nodes involved in a violation. */
  readonly highlighted: readonly string[];
  readonly tool: Tool;
  /** The canvas sits in someone else's page, which one finger must still be able to scroll. */
  readonly embedded?: boolean;
  /** Whether a partition stroke subdivides the existing groups instead of replacing them. */
  readonly divide: boolean;
  /** Whether cuts and partitions stall links instead of cutting them. */
  readonly overTcp?: boolean;
  /** Simulated seconds per wall second. Message labels appear when playback is slow or paused. */
  readonly speed: number;
  readonly playing: boolean;
  readonly dark: boolean;
  readonly reducedMotion: boolean;
  /** Whether to draw everything 50% larger, for a lecture hall. */
  readonly presenter: boolean;
  /** Whether the canvas is projected. If so, the smallest text scales with the screen, regardless of the node size. */
  readonly projected?: boolean;
  /** What the lesson's scene highlights while the rest is dimmed, or null to dim nothing. */
  readonly highlight: Highlight | null;
  /** The nodes whose timers are drawn as rings. */
  readonly rings: "all" | readonly string[];
  readonly outlines: readonly Outline[];
  readonly arrows: readonly Arrow[];
  /** Whether the node positions were chosen for this canvas, so that they must not be stretched to fill it. */
  readonly exact?: boolean;
  /** The height of the overlays (metrics, legend) at the top and bottom edges, in CSS pixels. Nodes stay clear of them. */
  readonly insets?: Insets;
}

/** The callbacks for user input on the canvas. Interventions are passed as script lines, such as `cut n1>n2`. */
export interface CanvasHandlers {
  act(text: string): void;
  select(target: Target | null): void;
  point(target: Target | null): void;
  /** With the `direct` tool: what a click on the target does, or null if it only selects. */
  clickAction?(target: Target): { readonly description: string; readonly line: string } | null;
  /** Opens the inspector. Without it, the hover tooltip has no button. */
  inspect?(target: Target): void;
  /** Stops the run while the user holds a message. Returns a function to call when the message is released. */
  hold(): () => void;
  /** Opens the target's context menu at a point in client coordinates. */
  menu(target: Target, at: Point): void;
}

export interface CanvasView {
  /** The canvas element, for exporting images and video clips. */
  readonly canvas: HTMLCanvasElement;
  update(scene: Scene): void;
  /** Returns the current frame as a standalone SVG document. */
  svg(): Promise<string>;
  destroy(): void;
}

/** Lets the canvas give priority to the frame that shows feedback for a tap. */
export interface Taps {
  /** Whether a tap's feedback has yet to be painted. Nothing else is drawn until then. */
  readonly answering: boolean;
  /** Calls `act` immediately, or after the pending tap feedback has been painted. */
  after(act: () => void): void;
}
