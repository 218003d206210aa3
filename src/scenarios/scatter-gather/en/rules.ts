/** The root’s rules, and where they are used. */
import type { Rule } from "../../../kernel/settings.ts";
import { COUNT_ONCE, DEADLINE, HEDGE } from "../settings.ts";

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
