import type { StoreApi } from "zustand/vanilla";
import type { Tool } from "../target.ts";

/** The pointer's tool on the canvas, and its options. */
export interface ToolsSlice {
  readonly tool: Tool;
  /**
   * Whether drawing a line with the partition tool splits the existing groups of nodes further instead of replacing
   * them.
   */
  readonly divide: boolean;
  /** Whether the cut and partition tools stall links instead of cutting them, in lessons that offer it. */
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
