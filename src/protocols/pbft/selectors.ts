/** Gives checks and metrics typed access to the replicas. */
import { nodeSelectors, type World } from "#sdk";
import { KEY } from "./client.ts";
import { REPLICA, type Durable, type Replica } from "./state.ts";

export const replicas = nodeSelectors<Replica, Partial<Durable>>(REPLICA);

/** Returns every value that still exists in a state, request, or certificate, whether at a replica or in flight. */
export function valuesPresent(world: World): ReadonlyMap<string, readonly unknown[]> {
  const found = new Set<unknown>([null]);
  const collect = (data: unknown): void => {
    if (typeof data !== "object" || data === null) return;
    if ("value" in data) found.add(data.value);
    Object.values(data).forEach(collect);
  };
  collect([replicas.all(world).map(replicas.contextOrDisk), world.arriving()]);
  return new Map([[KEY, [...found]]]);
}
