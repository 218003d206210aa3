/** The text that this protocol shows to learners. */
import {
  plural,
  workloadParameter,
  integerRange,
  type LogEvents,
  type Parameter,
  type Rule,
} from "#sdk";
import type { Coverage } from "./messages.ts";
import { COUNT_ONCE, DEADLINE, HEDGE } from "./settings.ts";

// What root and leaves tell of themselves. For a child, a librarian sends helpers to the shelves.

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

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  honestResult: {
    id: "honest-result",
    title: "A result has the best hits of as many shards as it says",
    eli5: "You get the best books found, and are told how many shelves were searched.",
    source: "Elasticsearch documentation, Search API",
  },
  bothReplicasAsked: {
    id: "both-replicas-asked",
    title: "No shard is given up before both replicas were asked",
    eli5: "The librarian asks both helpers before she gives up on a shelf.",
    source: "Dean & Barroso 2013, “Hedged requests”",
  },
  everySearchEnds: {
    id: "every-search-ends",
    title: "The root never waits for ever",
    eli5: "The librarian does not wait for ever for a helper.",
    source: "Dean & Barroso 2013, “Good enough”",
  },
};

export const verdicts = {
  miscounted: (said: number, answered: number) => ({
    eli5: `The librarian says that ${said} shelves were searched. But she has heard about only ${answered}.`,
    expert: `The root reports ${said} shards as searched, but has the hits of only ${answered}.`,
  }),
  wrongHits: (right: string) => ({
    eli5: "The librarian has not picked the best books that her helpers found.",
    expert: `The best hits of the searched shards have the scores ${right}. The root has returned others.`,
  }),
  notAsked: (shard: number, replica: string) => ({
    eli5: `The librarian gives up on shelf ${shard}. She never asked ${replica}, who has the same books.`,
    expert: `The result lacks shard ${shard}. ${replica} has a copy of it and was never asked.`,
  }),
  hangs: (shard: number) => ({
    eli5: `The librarian waits for shelf ${shard}, but nobody is searching it. You get no books at all.`,
    expert: `The root waits for shard ${shard} without a deadline, and no answer can come any more.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  word: "What the client has searched for last.",
  missing: "The shards whose hits are not in the result.",
  stalls: "How many of its answers have been slow since it started.",
};

// The root’s rules, and where they are used.

export const rules: readonly Rule[] = [
  {
    id: HEDGE,
    label: "hedged requests",
    eli5: "If a helper takes long, the librarian asks another one who has the same books. Without it, one sleepy helper holds everybody up.",
    expert:
      "After the hedge delay, the root asks the second replica of each missing shard. Off: one slow leaf delays the search, and one crashed leaf costs a shard.",
    source: "Dean & Barroso 2013, “Hedged requests”",
    realWorld:
      "In a Bigtable benchmark at Google, hedging after 10 ms cut the 99.9th percentile from 1,800 ms to 74 ms, for 2 % more requests.",
  },
  {
    id: DEADLINE,
    label: "deadline",
    eli5: "When time is up, you get the books found so far. Without it you may get none at all.",
    expert:
      "At the deadline the root replies with a partial result. Off: if one shard never answers, the root never replies.",
    source: "Dean & Barroso 2013, “Good enough”",
    realWorld:
      "By default, Elasticsearch returns partial results when shards fail or time out (allow_partial_search_results).",
  },
  {
    id: COUNT_ONCE,
    label: "count each shard once",
    eli5: "The librarian ticks off each shelf. Without it she may count one shelf twice and forget another.",
    expert:
      "The root uses only the first answer for each shard. Off: two answers for one shard make a partial result look complete.",
    source: "gRPC documentation, Request Hedging",
    realWorld: "A gRPC client that hedges uses the first response and cancels the other requests.",
  },
];

// What a learner may set. Every hedge delay is shorter than every deadline.

const values = (...labels: readonly string[]) =>
  labels.map((label) => ({ value: label.replace(" ", ""), label }));

export const parameters: readonly Parameter[] = [
  {
    id: "servers",
    label: "Leaf servers",
    help: "Each leaf has one shard, and a copy of the shard before it.",
    values: [...values("4"), { value: "100", label: "100", costly: true }],
    atStart: true,
    range: integerRange(2, 100),
  },
  {
    id: "fan-out",
    label: "Fan-out",
    help: "How many shards a search needs. It’s capped at the number of leaf servers.",
    values: [{ value: "all", label: "All" }, ...values("1", "10", "30", "50")],
    range: integerRange(1, 100),
  },
  {
    id: "slow",
    label: "Slow responses",
    help: "How many of a leaf’s answers take a second longer.",
    values: values("1%", "0%", "10%"),
    range: { min: "0%", max: "100%" },
  },
  {
    id: "hedge-after",
    label: "Hedge delay",
    help: "When the root asks the second replica. A normal answer takes 160 to 240 ms.",
    values: values("250 ms", "50 ms", "500 ms"),
    range: { min: "1ms", max: "3s" },
  },
  {
    id: "deadline-after",
    label: "Deadline",
    help: "When the root stops waiting and replies with what it has.",
    values: values("2 s", "600 ms"),
    range: { min: "100ms", max: "4s" },
  },
  workloadParameter,
];
