/** What promises and meters see of the nodes: their disks. */
import type { World } from "#sdk";
import { QUEUE, STORE, VIEW } from "./messages.ts";
import type { Projected } from "./projection.ts";
import type { Queue } from "./queue.ts";
import type { Stored } from "./store.ts";

export const logOf = (world: World) => (world.node(STORE).disk as Partial<Stored>).log ?? [];
export const queuedIn = (world: World) => (world.node(QUEUE).disk as Partial<Queue>).events ?? [];

/** How many events of the log the projection has yet to apply. */
export const lagOf = (world: World): number =>
  Math.max(0, logOf(world).length - ((world.node(VIEW).disk as Partial<Projected>).version ?? 0));
