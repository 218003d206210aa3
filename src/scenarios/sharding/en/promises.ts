/** What the promises are called, and what is said when one breaks. */
import type { NodeId } from "../../../kernel/behavior.ts";
import { formatRange, type Range } from "../ranges.ts";
import { SLICER, SPANNER } from "./notes.ts";

export const invariantInfo = {
  oneOwner: {
    id: "one-owner",
    title: "One owner",
    eli5: "No key is served by two shards at the same time.",
    source: SPANNER,
  },
  noWriteLost: {
    id: "no-write-lost",
    title: "No write is lost",
    eli5: "A key keeps its last value, wherever it moves.",
    source: SPANNER,
  },
  hotShardRelieved: {
    id: "hot-shard-relieved",
    title: "A hot shard gets help",
    eli5: "If the balancer finds a hot shard, it moves some load away, unless a single key is the cause.",
    source: SLICER,
  },
};

export const results = {
  twoOwners: (shards: readonly NodeId[], range: Range) => ({
    eli5: `${shards.join(" and ")} both look after the cards ${formatRange(range)}. They could tell you different prices.`,
    expert: `${shards.join(" and ")} both own ${formatRange(range)}. A write at one does not reach the other.`,
  }),
  lost: (shard: NodeId, key: string, last: string, found: string) => ({
    eli5: `Card ${key} should say ${last}, but at ${shard} it says ${found}.`,
    expert: `The last write set ${key} to ${last}, but ${shard} has ${found}.`,
  }),
  staysHot: (shard: NodeId, times: number) => ({
    eli5: `${shard} has far more work than the others, and nobody helps.`,
    expert: `Three polls in a row found a hot shard, and nothing was moved. ${shard} has ${times.toFixed(1)} times the mean load.`,
  }),
};
