import type { StoreApi } from "zustand/vanilla";
import type { Tool } from "../target.ts";

/** The pointer's tool on the canvas, and its options. */
export interface ToolsSlice {
  readonly tool: Tool;
  /** Whether the partition tool subdivides the current partition instead of replacing it. */
  readonly divide: boolean;
  /**
   * Whether the cut and partition tools make links queue messages, as TCP does, instead of dropping them. Only some
   * lessons offer this option.
   */
  readonly overTcp: boolean;
}

export function initialTools(): ToolsSlice {
  return { tool: "point", divide: false, overTcp: false };
}

export type ToolActions = ReturnType<typeof createToolActions>;

export function createToolActions(page: StoreApi<ToolsSlice>) {
  return {
    setTool(tool: Tool): void {
      page.setState({ tool });
    },

    setOverTcp(overTcp: boolean): void {
      page.setState({ overTcp });
    },

    setDivide(divide: boolean): void {
      page.setState({ divide });
    },
  };
}
