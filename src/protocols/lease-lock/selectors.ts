/** Selectors that let checks, metrics, and presets inspect the lock service and its clients. */
import { nodeSelectors, type World } from "#sdk";
import type { ServiceContext } from "./service-state.ts";

/** The kinds of node. */
export const LOCK = "lock";
export const STORAGE = "storage";
export const HOLDER = "holder";

const locks = nodeSelectors<ServiceContext>(LOCK);

/** Returns the lock service's node. */
export const lockNode = locks.one;

/** Returns the lock service's context, or null while it's down. */
export function serviceOf(world: World): ServiceContext | null {
  return locks.getContext(lockNode(world));
}

/** Returns the IDs of all clients. */
export const holdersIn = nodeSelectors(HOLDER).names;

/** Returns whether a client in this state believes that it holds the lock. */
export function believesItHoldsLock(stateName: string): boolean {
  return stateName.startsWith("holding");
}
