/** What the root and its leaves send. `op` is the client’s number of the search. */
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

/** What the client is told, as `about` of the reply. The reply’s value is the scores of the best hits. */
export type Coverage = { readonly searched: number; readonly shards: number };

export type SearchMessage = Query | Answer | ClientReply;
