/** Functions that let invariants, metrics, and presets read the store's disks and in-flight messages. */
import {
  formatValue,
  nodeSelectors,
  valuesByKey,
  type NodeId,
  type NodeState,
  type Tag,
  type World,
} from "#sdk";
import type { DynamoMessage } from "./messages.ts";
import { homeOf } from "./ring.ts";
import type { Copies, DynamoConfig, DynamoDisk } from "./state.ts";

/** The node kind of the servers. */
export const REPLICA = "replica";

export const replicasOf = nodeSelectors(REPLICA).all;

function copiesOf(node: NodeState): Copies {
  return (node.disk as DynamoDisk).copies ?? {};
}

/** Returns the tag of a node's copy of a key, or null if it has no copy. */
export function tagAt(node: NodeState, key: string): Tag | null {
  return copiesOf(node)[key]?.tag ?? null;
}

export function ringOf(world: World): readonly NodeId[] {
  return (replicasOf(world)[0]!.spec.config as DynamoConfig).ring;
}

/** Returns a key's home replicas under the current settings. */
export function homeIn(world: World, key: string): readonly NodeId[] {
  return homeOf(key, ringOf(world), Number(world.settings.parameters["n"]));
}

/** Returns a string for each of a node's keys. Two strings are equal if the versions are. */
export function versionsHeld(node: NodeState): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(copiesOf(node)).map(([key, { value, tag }]) => [
      key,
      `${formatValue(value)} (${tag.counter} ${tag.by})`,
    ]),
  );
}

/** Returns each key's values in copies, hints, and messages. Includes null if a home replica has no copy. */
export function valuesPresent(world: World): ReadonlyMap<string, readonly unknown[]> {
  const { found, add } = valuesByKey();
  for (const node of replicasOf(world)) {
    const { copies = {}, hints = {} } = node.disk as DynamoDisk;
    for (const [key, version] of Object.entries(copies)) add(key, version.value);
    for (const kept of Object.values(hints))
      for (const [key, hint] of Object.entries(kept)) add(key, hint.value);
  }
  for (const { message } of world.packets.values()) {
    const typed = message as DynamoMessage;
    if ("version" in typed) add(typed.key, typed.version?.value);
  }
  for (const key of found.keys())
    for (const id of homeIn(world, key)) if (tagAt(world.node(id), key) === null) add(key, null);
  return found;
}
