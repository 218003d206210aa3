/** Generals as an onlooker sees them: for what is checked and measured of them, and for set-ups that begin at a present state. */
import { nodeSelectors } from "#sdk";
import type { CommanderContext } from "./commander.ts";
import type { LieutenantContext } from "./lieutenant-state.ts";

export const COMMANDER = "commander";
export const LIEUTENANT = "lieutenant";

export const commanders = nodeSelectors<CommanderContext>(COMMANDER);
export const lieutenants = nodeSelectors<LieutenantContext>(LIEUTENANT);
