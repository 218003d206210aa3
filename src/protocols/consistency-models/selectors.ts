/** What onlookers (judges, meters, troubles) may see of the stores: read off disks and off messages under way. */
import { formatValue, nodeSelectors, valuesByKey, type NodeState, type World } from "#sdk";
import type { Copies, ReplicaMessage } from "./messages.ts";
import type { StoreContext, StoreDisk } from "./store.ts";

/** The kind of the nodes that keep copies. */
export const REPLICA = "replica";

const replicas = nodeSelectors<StoreContext>(REPLICA);

function copiesOf(node: NodeState): Copies {
  return (node.disk as Partial<StoreDisk>).copies ?? {};
}

/** What a replica holds of each key, as texts that are equal when the writes are. */
export function writesHeld(node: NodeState): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(copiesOf(node)).map(([key, { value, stamp }]) => [
      key,
      `${formatValue(value)} (${stamp.counter} ${stamp.by})`,
    ]),
  );
}

/** What a message brings of each key. */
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

/** Every value of each key on a disk or in a message; null where a replica has none. */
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
