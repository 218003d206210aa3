/** What must hold while ranges split and move. */
import {
  defineChecks,
  disksSurvive,
  formatValue,
  nodeSelectors,
  violated,
  type EventId,
  type ObservedEvent,
} from "#sdk";
import { HOT } from "./balancer.ts";
import { invariantInfo, results, type logEvents } from "./text.ts";
import { SHARD, type ShardingMessage } from "./messages.ts";
import { contains, slotOf } from "./ranges.ts";
import type { Shard, Stored } from "./shard.ts";

const { defineInvariant } = defineChecks<typeof logEvents, ShardingMessage>();
const shards = nodeSelectors<Shard, Partial<Stored>>(SHARD);

/** A shard gains keys only by taking over. A shard that is down counts too: it would serve them after its restart. */
const oneOwner = defineInvariant<null>({
  ...invariantInfo.oneOwner,
  assumes: [disksSurvive],
  start: () => null,
  on: {
    log: {
      "took-over"(_, { range }, { id }, world) {
        const nodes = shards
          .all(world)
          .flatMap((shard) => shards.contextOrDisk(shard).ranges ?? [])
          .filter(({ low, high }) => low <= range.high && range.low <= high)
          .map(({ owner }) => owner);
        if (nodes.length === 1) return null;
        return violated({ ...results.twoOwners(nodes, range), nodes, events: [id] });
      },
    },
  },
});

/** The last write that any shard has applied, by key. */
type Writes = Readonly<Record<string, { readonly value: unknown; readonly event: EventId }>>;

function lost(
  writes: Writes,
  key: string,
  found: unknown,
  { id, node }: Pick<ObservedEvent<"log">, "id" | "node">,
) {
  const last = writes[key];
  if (!last || last.value === found) return null;
  const text = results.lost(node, key, formatValue(last.value), formatValue(found));
  return violated({ ...text, nodes: [node], events: [last.event, id] });
}

/** Checked at each client's read, and for a whole range when its old owner deletes it. */
const noWriteLost = defineInvariant<Writes>({
  ...invariantInfo.noWriteLost,
  assumes: [disksSurvive],
  start: () => ({}),
  on: {
    send: {
      ClientReply: (writes, { reads, value }, event) =>
        reads === undefined ? writes : (lost(writes, reads, value, event) ?? writes),
    },
    log: {
      stored: (writes, { key, value }, { id }) => ({ ...writes, [key!]: { value, event: id } }),
      released(writes, { range }, { id }, world) {
        const { rows } = shards.contextOrDisk(world.node(range.owner));
        const losses = Object.keys(writes)
          .filter((key) => contains(range, slotOf(key, world.settings)))
          .map((key) => lost(writes, key, rows?.[key]?.value, { id, node: range.owner }));
        return losses.find((loss) => loss !== null) ?? writes;
      },
    },
  },
});

/** Counts polls, not seconds, so it holds under any delay. One key cannot be split: the most popular one is left out. */
const hotShardRelieved = defineInvariant<readonly EventId[]>({
  ...invariantInfo.hotShardRelieved,
  start: () => [],
  on: {
    log: {
      ordered: () => [],
      balanced: () => [],
      hot(polls, { shard, load, peak, mean, relief }, { id }) {
        if (relief || load - peak <= HOT * mean) return [];
        const events = [...polls, id];
        if (events.length < 3) return events;
        return violated({ ...results.staysHot(shard, load / mean), nodes: [shard], events });
      },
    },
  },
});

export const monitors = [oneOwner, noWriteLost, hotShardRelieved];
