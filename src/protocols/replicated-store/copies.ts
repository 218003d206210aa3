/** Reads the store's data from disks and in-flight messages, for the checks. */
import type { NodeState, Siblings, World } from "#sdk";
import type { Copies, StoreMessage } from "./messages.ts";
import type { ReplicaContext } from "./state.ts";

/** Returns the data on a replica's disk, which is all the data that it has. */
function onDisk(node: NodeState): Copies {
  return (node.disk as Partial<ReplicaContext>).copies ?? {};
}

/** Returns a string for each of a replica's keys. Two strings are equal if their versions are. */
export function versionsHeld(node: NodeState): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(onDisk(node)).map(([key, versions]) => [
      key,
      versions
        .map(({ value, tag }) => `${String(value)} (${tag.counter} by ${tag.by})`)
        .join(" | "),
    ]),
  );
}

/** Returns each key's values on disks and in messages, including null if some replica lacks the key. */
export function valuesPresent(world: World): ReadonlyMap<string, readonly unknown[]> {
  const replicas = world.nodes.filter((node) => node.spec.kind === "replica");
  const found = new Map<string, Set<unknown>>();
  const add = (key: string, versions: Siblings) => {
    const values = found.get(key) ?? new Set<unknown>();
    for (const version of versions) values.add(version.value);
    found.set(key, values);
  };
  for (const node of replicas)
    for (const [key, versions] of Object.entries(onDisk(node))) add(key, versions);
  for (const packet of world.packets.values()) {
    const message = packet.message as StoreMessage;
    if (message.type === "Store" || message.type === "Replicate")
      add(message.key, message.versions);
    else if (message.type === "Sync" || message.type === "SyncReply")
      for (const [key, versions] of Object.entries(message.copies)) add(key, versions);
  }
  for (const [key, values] of found)
    if (replicas.some((node) => (onDisk(node)[key] ?? []).length === 0)) values.add(null);
  return new Map([...found].map(([key, values]) => [key, [...values]]));
}
