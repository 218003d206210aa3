/** Marks a read in which the merge function brings back an item that a client removed from the set. */
import { defineChecks, type EventId, type NodeId, type VisualMetric } from "#sdk";
import { undoneRemoval, type logEvents } from "./text.ts";

interface Removals {
  /** The latest writes, each with the items that it or the writes that it replaced removed. */
  readonly writes: readonly {
    readonly key: string;
    readonly value: unknown;
    readonly removed: readonly string[];
  }[];
  readonly last: { readonly client: NodeId; readonly item: string; readonly event: EventId } | null;
}

/** Returns the items of a list such as `nuts+tea`. */
const itemsOf = (value: unknown) => (typeof value === "string" ? value.split("+") : []);
const without = (items: readonly string[], others: readonly string[]) =>
  items.filter((item) => !others.includes(item));

const MAX_ITEMS = 20;
const MAX_WRITES = 40;

const removedBy = ({ writes }: Removals, key: string, value: unknown) =>
  writes.findLast((write) => write.key === key && write.value === value)?.removed ?? [];

const tracker = defineChecks<typeof logEvents>().defineMetric<Removals>({
  id: "undone-removals",
  start: () => ({ writes: [], last: null }),
  on: {
    log: {
      written(state, { key, write, before }, _, { settings }) {
        if (settings.parameters["resolution"] !== "merge" || key.startsWith("#")) return state;
        const { value } = write;
        const earlier = [...removedBy(state, key, before), ...itemsOf(before)];
        const removed = without(earlier, itemsOf(value)).slice(-MAX_ITEMS);
        return { ...state, writes: [...state.writes, { key, value, removed }].slice(-MAX_WRITES) };
      },
    },
    return(state, { id, node, data: { operation, data, value } }) {
      // A removal that hasn't reached this leader yet makes the read stale, but the merge didn't undo it.
      const siblings = (data?.["siblings"] ?? []) as readonly unknown[];
      const removed = siblings.flatMap((sibling) => removedBy(state, operation.key!, sibling));
      const item = itemsOf(value).find((found) => removed.includes(found));
      return item === undefined ? state : { ...state, last: { client: node, item, event: id } };
    },
  },
  read: () => [],
});

export const undoneRemovals: VisualMetric<Removals> = {
  ...tracker,
  annotate: ({ last }, before) =>
    last === null || last === before.last
      ? null
      : {
          node: last.client,
          word: "wrong",
          cause: last.event,
          ...undoneRemoval(last.client, last.item),
        },
};
