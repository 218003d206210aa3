/** Marks a read in which the merge function brings back an item that a client removed from the set. */
import { defineChecks, type EventId, type NodeId, type VisualMetric } from "#sdk";
import { undoneRemoval, type logEvents } from "./text.ts";

interface Removals {
  /** For each key, the items that a write removed and no later write added again. */
  readonly removed: Readonly<Record<string, readonly string[]>>;
  readonly last: { readonly client: NodeId; readonly item: string; readonly event: EventId } | null;
}

/** Returns the items of a list such as `nuts+tea`. */
const itemsOf = (value: unknown) => (typeof value === "string" ? value.split("+") : []);
const without = (items: readonly string[], others: readonly string[]) =>
  items.filter((item) => !others.includes(item));

const MAX_ITEMS = 20;

const tracker = defineChecks<typeof logEvents>().defineMetric<Removals>({
  id: "undone-removals",
  start: () => ({ removed: {}, last: null }),
  on: {
    log: {
      written(state, { key, write, before }, _, { settings }) {
        if (settings.parameters["resolution"] !== "merge" || key.startsWith("#")) return state;
        const [old, now] = [itemsOf(before), itemsOf(write.value)];
        const removed = [
          ...without(state.removed[key] ?? [], without(now, old)),
          ...without(old, now),
        ];
        return { ...state, removed: { ...state.removed, [key]: removed.slice(-MAX_ITEMS) } };
      },
    },
    return(state, { id, node, data: { operation, data, value } }) {
      if (data?.["siblings"] === undefined) return state;
      const item = itemsOf(value).find((found) => state.removed[operation.key!]?.includes(found));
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
