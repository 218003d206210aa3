/** The text that this protocol shows to learners. */
import {
  formatValue,
  workloadParameter,
  formatSeconds,
  formatSpan,
  integerRange,
  type LogEvents,
  type NodeId,
  type Operation,
  type Parameter,
  type Rule,
  type Micros,
} from "#sdk";
import type { HotSpot } from "./balancer.ts";
import { CATCH_UP, FENCE, SPLIT, type Move } from "./messages.ts";
import { formatRange, type Range } from "./ranges.ts";
import type { LookupResult } from "./web.ts";

// What shards and directory tell of themselves. For a child, clerks in a toy shop keep price cards, and a manager has the list.

export const SPANNER = "Corbett et al. 2012, §2.2";
export const SLICER = "Adya et al. 2016";

export const logEvents = {
  stored: (shard, { key, value }: Operation) => ({
    eli5: `${shard} writes ${formatValue(value)} on card ${key}.`,
    expert: `${shard} stores ${key} = ${formatValue(value)}.`,
    weight: "detail",
  }),
  "reads-ended": (web, { shard, answered, failed, waited }: LookupResult) => ({
    eli5: `${web} asked ${shard} about some cards and got ${failed > 0 ? "fewer answers than it wanted" : "a reply"}.`,
    expert: `After ${formatSpan(waited)}, ${web}’s reads at ${shard} end: ${answered} answered, ${failed} failed.`,
    weight: "detail",
  }),
  hot: (dir, { shard, load, mean, relief }: HotSpot) => ({
    eli5: `${dir} sees that ${shard} has too much work.`,
    expert: `${shard} has ${(load / mean).toFixed(1)} times the mean load.${relief ? "" : ` ${dir} finds no move that helps.`}`,
    source: SLICER,
  }),
  balanced: (dir) => ({
    eli5: `${dir} sees no clerk with too much work.`,
    expert: `${dir} finds no hot shard among those that have reported.`,
    weight: "detail",
  }),
  ordered: (dir, { source, range }: Move) => ({
    eli5: `${dir} tells ${source} to give the cards ${formatRange(range)} to ${range.owner}.`,
    expert: `${dir} orders ${source} to move ${formatRange(range)} to ${range.owner}.`,
    source: SPANNER,
  }),
  fenced: (shard, { range }: Move) => ({
    eli5: `${shard} stops answering questions about the cards ${formatRange(range)}.`,
    expert: `${shard} stops serving ${formatRange(range)} and sends the handover to ${range.owner}.`,
    source: SPANNER,
  }),
  "took-over": (shard, { range }: Move) => ({
    eli5: `${shard} now looks after the cards ${formatRange(range)}.`,
    expert: `${shard} has the handover and starts serving ${formatRange(range)}.`,
    source: SPANNER,
  }),
  released: (shard, { range }: Move) => ({
    eli5: `${shard} throws its old cards ${formatRange(range)} away.`,
    expert: `${shard} deletes its rows of ${formatRange(range)}.`,
    weight: "detail",
  }),
  moved: (dir, { range, version }: Move) => ({
    eli5: `${dir} corrects the list: ${range.owner} has the cards ${formatRange(range)}.`,
    expert: `Version ${version} of the map gives ${formatRange(range)} to ${range.owner}.`,
    source: SPANNER,
    weight: "turn",
  }),
} satisfies LogEvents;

// What the promises are called, and what is said when one breaks.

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
  moveStuck: (shard: NodeId, target: NodeId, since: Micros) => ({
    eli5: `${shard} has far more work than the others, and the cards still haven’t reached ${target}.`,
    expert: `${shard} is hot, and the move to ${target} that was ordered at ${formatSeconds(since)} hasn’t finished. A move is never aborted, so no other shard can help.`,
  }),
  staysHot: (shard: NodeId, times: number) => ({
    eli5: `${shard} has far more work than the others, and nobody helps.`,
    expert: `Three polls in a row found a hot shard, and nothing was moved. ${shard} has ${times.toFixed(1)} times the mean load.`,
  }),
};

// The rules of splitting and moving, and who keeps them.

export const rules: readonly Rule[] = [
  {
    id: SPLIT,
    label: "split a hot range",
    eli5: "A busy clerk gives away a part of a box of cards. Giving away the whole box would only make another clerk too busy.",
    expert:
      "The balancer may cut a range in two and move one part. Off: it can only move whole ranges, so one hot range keeps its shard hot.",
    source: SLICER,
    realWorld:
      "CockroachDB has split ranges by load since version 19.1. Amazon DynamoDB calls it “split for heat”.",
  },
  {
    id: CATCH_UP,
    label: "send the changes",
    eli5: "The old clerk tells the new one which prices have changed since the cards were copied. Without it the old prices come back.",
    expert:
      "The handover carries all rows written since the copy began. Off: these writes are lost.",
    source: SPANNER,
    realWorld:
      "Spanner’s Movedir moves nearly all data in the background, and the small rest in a transaction.",
  },
  {
    id: FENCE,
    label: "fence the old owner",
    eli5: "The old clerk stops before the new one starts. Without it a new price may be written on a card that is thrown away.",
    expert:
      "The old owner stops serving a range before it sends the handover. Off: it serves until the new owner has confirmed, and writes in that time are lost.",
    source: SPANNER,
    realWorld:
      "Spanner changes the metadata of both owners in one transaction. Google’s Slicer lets assignments overlap unless an application asks for strong consistency.",
  },
];

// What a learner may set: the traffic, and how the table is sharded.

const plain = (...values: string[]) => values.map((value) => ({ value, label: value }));

export const parameters: readonly Parameter[] = [
  {
    id: "traffic",
    label: "Access pattern",
    help: "Which keys the web server reads.",
    values: [
      {
        value: "hot-range",
        label: "Hot range",
        help: "60 % of the reads go to keys 0 to 99, the rest to any key.",
      },
      { value: "even", label: "Uniform", help: "All keys are equally popular." },
      {
        value: "newest",
        label: "Newest keys",
        help: "Each second, the next 20 keys get all reads.",
      },
      { value: "scan", label: "Range scan", help: "Keys 420 to 425, once a second." },
      { value: "hot-key", label: "Hot key", help: "Key 420 gets a fixed share of the reads." },
      {
        value: "salted",
        label: "Salted key",
        help: "The hot key’s reads are spread over keys 420 to 429. Hash sharding puts them far apart.",
      },
      { value: "none", label: "None" },
    ],
  },
  {
    id: "balancer",
    label: "Balancer",
    help: "Whether the directory measures the load and moves ranges by itself.",
    values: [
      { value: "on", label: "On" },
      { value: "off", label: "Off" },
    ],
  },
  {
    id: "placement",
    label: "Shard by",
    help: "Whether a shard has a range of keys, or a range of their hashes.",
    values: [
      { value: "range", label: "Range" },
      { value: "hash", label: "Hash" },
    ],
    atStart: true,
  },
  {
    id: "shards",
    label: "Shards",
    help: "How many machines share the table.",
    values: [...plain("4", "10"), { value: "100", label: "100", costly: true }],
    range: integerRange(1, 100),
    atStart: true,
  },
  workloadParameter,
  {
    id: "reads",
    label: "Reads per shard",
    help: "How many reads the web server sends per second for each shard in the cluster.",
    values: plain("100", "400", "1000"),
    range: integerRange(1, 2_000, "per second"),
  },
  {
    id: "speed",
    label: "Shard speed",
    help: "How many reads or writes one shard can serve per second.",
    values: plain("2000", "1000", "200"),
    range: integerRange(10, 10_000, "per second"),
  },
  {
    id: "hot-share",
    label: "Hot key’s share",
    help: "The share of the reads that go to the hot key or the salted key.",
    values: plain("10%", "20%", "50%"),
    range: { min: "0%", max: "100%" },
  },
];
