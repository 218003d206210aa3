/** What onlookers (judges, meters, set-ups) may see of the lock, its clients and the storage. */
import { nodeSelectors, type World } from "#sdk";
import type { ServiceContext } from "./service-state.ts";

/** The kinds of node. */
export const LOCK = "lock";
export const STORAGE = "storage";
export const HOLDER = "holder";

const locks = nodeSelectors<ServiceContext>(LOCK);

/** The node of the lock service. */
export const lockNode = locks.one;

/** What the lock service has in memory; null while it is down. */
export function serviceOf(world: World): ServiceContext | null {
  return locks.getContext(lockNode(world));
}

/** The names of all clients of the lock. */
export const holdersIn = nodeSelectors(HOLDER).names;

/** Whether a client is in a mode in which it believes that it holds the lock. */
export function believesItHoldsLock(stateName: string): boolean {
  return stateName.startsWith("holding");
}
