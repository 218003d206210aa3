/** The messages between the root and its leaves. `op` is the client's operation number for the search. */
import type { ClientReply } from "#sdk";
import type { Hit } from "./shards.ts";

export interface Query {
  readonly type: "Query";
  readonly op: number;
  readonly word: string;
  readonly shard: number;
  readonly hedged: boolean;
}

/** The best hits of one shard. */
export interface Answer {
  readonly type: "Answer";
  readonly op: number;
  readonly shard: number;
  readonly hits: readonly Hit[];
}

/** How many shards a result covers. It's sent in the reply's `about` field, and the reply's value holds the scores. */
export type Coverage = { readonly searched: number; readonly shards: number };

export type SearchMessage = Query | Answer | ClientReply;
