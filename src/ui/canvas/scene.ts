import type { Caption, PacketFrame, NetworkFrame, NodeFrame } from "../../worker/messages/frame.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import type { Arrow, Outline } from "../../worker/messages/frame.ts";
import type { Point } from "./geometry.ts";
import type { Lit } from "./highlight.ts";

/** What can be pointed at and chosen, on the stage or in any other view. */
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

/** A message that was lost, shown dying where it was lost for a short wall time. */
export interface DroppedMessage {
  readonly packet: Pick<PacketFrame, "id" | "from" | "to"> & {
    readonly view: Pick<PacketFrame["view"], "glyph" | "tone" | "label">;
  };
  /** Null: it stays in sight, and its label says why it was lost. */
  readonly reason: string | null;
  readonly at: number;
  /** Simulated time of the loss. */
  readonly time: number;
}

export interface Insets {
  readonly top: number;
  readonly bottom: number;
}

/** Everything that the stage draws, as it is now. Immutable parts may be compared by reference. */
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
  /** Nodes that a violation names. */
  readonly highlighted: readonly string[];
  readonly tool: Tool;
  /** The canvas sits in someone else's page, which one finger must still be able to scroll. */
  readonly embedded?: boolean;
  /** A partition's line divides the groups that there are instead of being the only one. */
  readonly divide: boolean;
  /** The knife and a partition's line stall links instead of cutting them. */
  readonly overTcp?: boolean;
  /** Simulated seconds a wall second; message names show when slow or paused. */
  readonly speed: number;
  readonly playing: boolean;
  readonly dark: boolean;
  readonly reducedMotion: boolean;
  /** Everything half as large again, for a lecture hall. */
  readonly presenter: boolean;
  /** On the wall of a lecture hall: the smallest letters grow with the screen, whatever the size of the nodes. */
  readonly projected?: boolean;
  /** What a lesson's scene lights, while all else is faint; null for everything. */
  readonly light: Lit | null;
  /** The nodes whose timers are drawn as rings. */
  readonly rings: "all" | readonly string[];
  readonly outlines: readonly Outline[];
  readonly arrows: readonly Arrow[];
  /** The places are chosen for this very stage: they are not stretched over it. */
  readonly exact?: boolean;
  /** What lies over the stage's upper and lower edge (readings, legend), in CSS pixels: nodes keep clear of it. */
  readonly insets?: Insets;
}

/** What a hand on the stage asks for. Actions are written as in scripts: `cut n1>n2`. */
export interface StageHandlers {
  act(text: string): void;
  select(target: Target | null): void;
  point(target: Target | null): void;
  /** With the `direct` tool: what a click on the target does, or null if it only selects. */
  clickAction?(target: Target): { readonly description: string; readonly line: string } | null;
  /** Opens the inspector. Without it, the hover tooltip has no button. */
  inspect?(target: Target): void;
  /** Stops the run while the user holds a message. Returns a function to call when the message is released. */
  hold(): () => void;
  /** A menu of what can be done is asked for, at a place in client coordinates. */
  menu(target: Target, at: Point): void;
}

export interface Stage {
  /** Where it is drawn, for pictures and clips to take away. */
  readonly canvas: HTMLCanvasElement;
  update(scene: Scene): void;
  /** The present picture as a standalone SVG document. */
  svg(): Promise<string>;
  destroy(): void;
}

/** How the stage lets the picture that answers a tap come first. */
export interface Taps {
  /** Whether a tap waits for its picture: nothing else is drawn then. */
  readonly answering: boolean;
  /** Does something at once, or when the tap has its picture. */
  after(act: () => void): void;
}
