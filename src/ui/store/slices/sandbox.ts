import type { StoreApi } from "zustand/vanilla";
import type { Place } from "../../../sandbox/design/design.ts";
import type { Anomaly, RequestTrace } from "../../../worker/messages/index.ts";
import type { PanelsSlice } from "./panels.ts";
import type { SceneView } from "./scene.ts";

/** What a gesture on the canvas means. In Build, it edits the design. In Break, it injects faults, as in a lab. */
export type SandboxMode = "build" | "break";

/** A component or a wire of the open design. */
export type DesignPart =
  | { readonly type: "component"; readonly name: string }
  | { readonly type: "wire"; readonly from: string; readonly to: string };

/** The challenge or example that the open design started from. */
export interface DesignSource {
  readonly type: "challenge" | "example";
  readonly id: string;
}

/** Where the open design came from, which decides where it's saved. */
export interface DesignHome {
  /** Null for the user's own design. */
  readonly designSource: DesignSource | null;
  /** Whether the design came from a link or a file. Such a copy is saved apart from the user's own work. */
  readonly isDesignCopy: boolean;
}

/** Why a request is being traced. For a checker's first example, `text` says what happened. */
export type TraceSubject =
  | { readonly type: "typical" | "slow" | "failed" | "message" }
  | { readonly type: "anomaly"; readonly anomaly: Anomaly; readonly text: string };

/** The request whose trace the pane shows. */
export interface Traced {
  readonly subject: TraceSubject;
  readonly phase: "loading" | "replaying" | "ready";
  /** Null while it's loading, or if no request fits. */
  readonly trace: RequestTrace | null;
  /** The request's path, which the canvas highlights. */
  readonly light: SceneView["light"];
}

/** Where a new component was dropped, with the name of the region there, if any. */
export type DropSpot = Place & { readonly region?: string };

/** The Sandbox's state on the page. The design itself is `manifest.design`. */
export interface SandboxSlice extends DesignHome {
  readonly sandboxMode: SandboxMode;
  /** The part whose settings are open. */
  readonly selectedPart: DesignPart | null;
  readonly traced: Traced | null;
  /** Converts client coordinates to a place in the design, or to null outside the canvas. The canvas supplies it. */
  readonly placeAt: ((x: number, y: number) => DropSpot | null) | null;
}

export function initialSandbox(): SandboxSlice {
  return {
    sandboxMode: "build",
    selectedPart: null,
    designSource: null,
    isDesignCopy: false,
    traced: null,
    placeAt: null,
  };
}

export type SandboxActions = ReturnType<typeof createSandboxActions>;

export function createSandboxActions(page: StoreApi<SandboxSlice & PanelsSlice>) {
  return {
    setMode(sandboxMode: SandboxMode): void {
      // Each mode has its own inspector.
      page.setState({
        sandboxMode,
        ...(sandboxMode === "break" ? { selectedPart: null } : { panel: null }),
      });
    },

    selectPart(selectedPart: DesignPart | null): void {
      page.setState({ selectedPart, ...(selectedPart && { panel: null }) });
    },
  };
}
