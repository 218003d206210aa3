/** Gives checks and metrics typed access to the generals. */
import { nodeSelectors } from "#sdk";
import type { CommanderContext } from "./commander.ts";
import type { LieutenantContext } from "./lieutenant-state.ts";

export const COMMANDER = "commander";
export const LIEUTENANT = "lieutenant";

export const commanders = nodeSelectors<CommanderContext>(COMMANDER);
export const lieutenants = nodeSelectors<LieutenantContext>(LIEUTENANT);
