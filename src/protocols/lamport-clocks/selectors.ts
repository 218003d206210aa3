/** Gives invariants, metrics, and presets typed access to the processes. */
import { nodeSelectors } from "#sdk";
import type { ProcessContext, ProcessDisk } from "./state.ts";

/** The kind of a process's node. */
export const PROCESS = "process";

export const { all: processesOf, contextOrDisk } = nodeSelectors<
  ProcessContext,
  Partial<ProcessDisk>
>(PROCESS);
