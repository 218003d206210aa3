/** The invariants that must hold while ranges are split and moved. */
import {
  defineChecks,
  disksSurvive,
  formatValue,
  violated,
  type EventId,
  type NodeId,
  type ObservedEvent,
} from "#sdk";
import { hotShardRelieved } from "./hot-shard.ts";
import { invariantInfo, results, type logEvents } from "./text.ts";
import type { ShardingMessage } from "./messages.ts";
import { contains, slotOf } from "./ranges.ts";
import { progress } from "./progress.ts";
import { shards } from "./selectors.ts";

const { defineInvariant } = defineChecks<typeof logEvents, ShardingMessage>();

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

interface Write {
  readonly value: unknown;
  readonly event: EventId;
  /** The request that was acknowledged. It's missing until the shard replies, later in the same step. */
  readonly request?: { readonly client: NodeId; readonly op: number };
}

/** The last write that any shard has applied, by key. */
type Writes = Readonly<Record<string, Write>>;

function lost(
  writes: Writes,
  key: string,
  found: unknown,
  { id, node }: Pick<ObservedEvent<"log">, "id" | "node">,
) {
  const last = writes[key];
  if (!last || last.value === found) return null;
  const text = results.lost(node, key, formatValue(last.value), formatValue(found));
  const wrongAnswers = last.request ? [{ ...last.request, note: "lost" }] : [];
  return violated({ ...text, nodes: [node], events: [last.event, id], wrongAnswers });
}

/** Checked at each client's read, for a whole range when its old owner deletes it, and for all keys when a disk is wiped. */
const noWriteLost = defineInvariant<Writes>({
  ...invariantInfo.noWriteLost,
  assumes: [disksSurvive],
  start: () => ({}),
  on: {
    restart(writes, event, world) {
      if (!event.data.wiped) return writes;
      const copies = [
        ...shards.all(world).flatMap((shard) => {
          const { rows, incoming } = shards.contextOrDisk(shard);
          return [rows, incoming?.rows];
        }),
        ...(world.arriving() as readonly ShardingMessage[]).map((message) =>
          message.type === "Copy" || message.type === "Handover" ? message.rows : undefined,
        ),
      ];
      const gone = Object.keys(writes).find(
        (key) => !copies.some((rows) => rows?.[key]?.value === writes[key]!.value),
      );
      return (gone === undefined ? null : lost(writes, gone, null, event)) ?? writes;
    },
    send: {
      ClientReply(writes, { op, reads, value }, event) {
        if (reads !== undefined) return lost(writes, reads, value, event) ?? writes;
        const key = Object.keys(writes).find((written) => !writes[written]!.request);
        if (key === undefined) return writes;
        return { ...writes, [key]: { ...writes[key]!, request: { client: event.peer, op } } };
      },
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

export const monitors = [oneOwner, noWriteLost, hotShardRelieved, progress];
