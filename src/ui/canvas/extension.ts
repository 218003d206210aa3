/** The hooks through which code that loads later, such as the Sandbox's, changes how the canvas looks and behaves. */
import type { Box, Point } from "./geometry.ts";
import type { Handle } from "./handles.ts";
import type { InteractionHost, Tools } from "./interactions.ts";
import type { Pen } from "./kit/pen.ts";
import type { Plan } from "./plan.ts";
import type { RenderFrame } from "./renderer.ts";
import type { Scene, Target } from "./scene.ts";

export interface CanvasExtension {
  /** Identifies what's shown. The zoom resets when this changes, instead of with each manifest. */
  readonly subject: object;
  /** The gestures that replace the lab's, and the text that explains their keys. */
  readonly tools: Tools | null;
  readonly keys: string | null;
  attach(host: ExtensionHost): void;
  /** Replaces the usual layout. It must return the same object for as long as the cached layers look the same. */
  plan(scene: Scene, width: number, height: number): Plan;
  /** Changes the accessible buttons. */
  handles(usual: readonly Handle[]): Handle[];
  /** Finds what has a context menu at a point where the canvas itself finds nothing. */
  targetAt(at: Point, touch: boolean): Target | null;
}

export interface ExtensionHost extends InteractionHost {
  /** Asks for a new plan, although the scene hasn't changed. */
  refresh(): void;
  toCanvasPoint(clientX: number, clientY: number): Point;
}

/** What an extension draws, from back to front. All but `drawMoving` are cached and lie behind the nodes. */
export interface Decor {
  /** Whether the passage of time changes what `drawMoving` draws. */
  readonly isMoving: boolean;
  drawGround(pen: Pen): void;
  /** Draws the working links. The canvas adds their faults. */
  drawLinks(pen: Pen): void;
  /** Messages avoid the pen's plates, and its signs become tooltips. */
  drawLabels(pen: Pen): void;
  drawMoving(pen: Pen, frame: RenderFrame, occupied: readonly Box[]): void;
}
