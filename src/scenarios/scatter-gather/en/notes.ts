/** What root and leaves tell of themselves. For a child, a librarian sends helpers to the shelves. */
import type { LogEvents } from "../../../protocols/notes.ts";
import { plural } from "../../../text/plural.ts";
import type { Coverage } from "../messages.ts";

const source = "Dean & Barroso 2013";

interface OfShard {
  readonly shard: number;
}

export const logEvents = {
  scattered: (_, { word, shards }: { readonly word: string; readonly shards: number }) => ({
    eli5: `The librarian asks ${plural(shards, "{n} helper", "{n} helpers")} for books about ${word}.`,
    expert: `The root sends the query “${word}” to ${plural(shards, "{n} leaf", "{n} leaves")}.`,
    source,
  }),
  stalled: (leaf, { shard }: OfShard) => ({
    eli5: `${leaf} has dozed off at shelf ${shard}.`,
    expert: `${leaf} is slow: its answer for shard ${shard} takes a second longer.`,
    source,
  }),
  hedged: (_, { queries }: { readonly queries: number }) => ({
    eli5: `The librarian asks a second helper about ${plural(queries, "{n} shelf", "{n} shelves")}.`,
    expert: `The root asks the second replica of ${plural(queries, "{n} missing shard", "{n} missing shards")}.`,
    source,
  }),
  replied: (_, { searched, shards, scores }: Coverage & { readonly scores: string }) => ({
    eli5:
      searched === shards
        ? "The librarian hands over the best books."
        : `Time is up. The librarian hands over the best books from ${searched} of the shelves.`,
    expert:
      searched === shards
        ? `The root has counted all answers and replies with the hits ${scores}.`
        : `The deadline has passed. The root replies with a partial result: ${searched} of ${plural(shards, "{n} shard", "{n} shards")}.`,
    source,
  }),
  discarded: (_, { shard }: OfShard) => ({
    eli5: `Books from shelf ${shard} arrive, but the librarian no longer needs them.`,
    expert: `The root discards an answer for shard ${shard}: it no longer waits for it.`,
    weight: "detail",
  }),
} satisfies LogEvents;
