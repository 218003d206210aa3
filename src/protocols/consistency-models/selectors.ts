/** Reads the stores' state from disks and in-flight messages, for invariants, metrics, and presets. */
import { formatValue, nodeSelectors, valuesByKey, type NodeState, type World } from "#sdk";
import type { Copies, ReplicaMessage } from "./messages.ts";
import type { StoreContext, StoreDisk } from "./state.ts";

/** The node kind of a replica. */
export const REPLICA = "replica";

export const replicas = nodeSelectors<StoreContext>(REPLICA);

/** Returns the copies on a replica's disk. */
export function copiesOf(node: NodeState): Copies {
  return (node.disk as Partial<StoreDisk>).copies ?? {};
}

/** Returns a replica's copies as strings that are equal only if they come from the same write. */
export function writesHeld(node: NodeState): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(copiesOf(node)).map(([key, { value, stamp }]) => [
      key,
      `${formatValue(value)} (${stamp.counter} ${stamp.by})`,
    ]),
  );
}

/** Returns the keys and values that a message carries. */
function valuesIn(message: ReplicaMessage): readonly (readonly [key: string, value: unknown])[] {
  switch (message.type) {
    case "Submit":
      return [[message.operation.key ?? "", message.operation.value]];
    case "Ordered":
      return message.entries.map(
        ({ operation }) => [operation.key ?? "", operation.value] as const,
      );
    case "CausalUpdate":
      return [[message.key, message.value]];
    case "Update":
      return [[message.key, message.copy.value]];
    case "Compare":
    case "Newer":
      return Object.entries(message.copies).map(([key, { value }]) => [key, value] as const);
    default:
      return [];
  }
}

/** Returns every value of each key that is on a disk or in flight. It includes null if some replica lacks the key. */
export function valuesPresent(world: World): ReadonlyMap<string, readonly unknown[]> {
  const { found, add } = valuesByKey();
  const holders = replicas.all(world);
  for (const node of holders)
    for (const [key, { value }] of Object.entries(copiesOf(node))) add(key, value);
  for (const { message } of world.packets.values())
    for (const [key, value] of valuesIn(message as ReplicaMessage)) add(key, value);
  for (const key of found.keys())
    if (holders.some((node) => copiesOf(node)[key] === undefined)) add(key, null);
  return found;
}
