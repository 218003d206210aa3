/** The text that this protocol shows to learners. */
import {
  formatSeconds,
  formatValue,
  workloadParameter,
  integerRange,
  type LogEvents,
  type Micros,
  type NodeId,
  type Parameter,
  type Rule,
} from "#sdk";
import { INVALIDATE, KEY, LEASE, SINGLE_FLIGHT } from "./messages.ts";

// What nodes tell of themselves. For a child, the database is the cook of a school, who knows what there is for lunch; the cache is the board at the door, and the web servers are the children who want to know.

interface Value {
  readonly value: unknown;
}

const NISHTALA = "Nishtala 2013";

export const logEvents = {
  missed: (_, { by }: { readonly by: NodeId }) => ({
    eli5: `The board is empty. ${by} takes a ticket and runs to the cook.`,
    expert: `${KEY} is not in the cache. ${by} gets a lease and loads it from the database.`,
    source: `${NISHTALA} §3.2.1`,
  }),
  refused: (_, { value, by }: Value & { readonly by: NodeId }) => ({
    eli5: `${by} wants to write “${formatValue(value)}” on the board, but its ticket is no longer good.`,
    expert: `The cache refuses ${KEY} = ${formatValue(value)} from ${by}: its lease is from before the last write or restart.`,
    source: `${NISHTALA} §3.2.1`,
    weight: "turn",
  }),
  deleted: (_, { value }: Value) => ({
    eli5: `“${formatValue(value)}” is wiped off the board.`,
    expert: `The cache deletes its copy ${KEY} = ${formatValue(value)}.`,
    source: `${NISHTALA} §2`,
  }),
  expired: (_, { value }: Value) => ({
    eli5: `“${formatValue(value)}” has faded: the chalk lasts only for a while.`,
    expert: `The time to live of ${KEY} = ${formatValue(value)} is over.`,
    source: "memcached, protocol.txt",
  }),
  "kept-back": (_, { value }: Value) => ({
    eli5: `“${formatValue(value)}” stands on the board. The cook does not know it yet.`,
    expert: `The cache confirms ${KEY} = ${formatValue(value)} before the database has it.`,
    weight: "detail",
  }),
  committed: (_, { value, version }: Value & { readonly version: number }) => ({
    eli5: `The cook writes down: “${formatValue(value)}”.`,
    expert: `The database commits ${KEY} = ${formatValue(value)} as version ${version}.`,
    weight: "detail",
  }),
  bypassed: (node) => ({
    eli5: `${node} cannot see the board and asks the cook.`,
    expert: `The cache does not answer ${node} in time. It asks the database, and does not set what it gets.`,
    weight: "detail",
  }),
} satisfies LogEvents;

// What the promises are called, and what is said when one breaks.

export const invariantInfo = {
  noStaleReads: {
    id: "no-stale-reads",
    title: "A read finds every write that was confirmed before it began",
    eli5: "Once it is announced that lunch has changed, nobody reads the old lunch any more.",
    source: "Nishtala 2013 §3.2.1; Lamport 1986 (regular register)",
  },
  boundedStaleness: {
    id: "bounded-staleness",
    title: "Bounded staleness: no read is older than the time to live",
    eli5: "The writing on the board is never older than the chalk lasts.",
    source: "Nishtala 2013 §2",
  },
  oneLoad: {
    id: "one-load",
    title: "The cache sends one reader at a time to the database",
    eli5: "When the board is empty, only one child runs to the cook.",
    source: "Nishtala 2013 §3.2.1",
  },
  durable: {
    id: "durable",
    title: "Durability: a confirmed write is in the database",
    eli5: "When lunch is announced, the cook knows it.",
    source: "Gray & Reuter 1993",
  },
};

export const staleRead = (
  node: string,
  read: number,
  began: Micros,
  missed: { readonly version: number; readonly committed: Micros },
) => ({
  eli5: `${node} reads an old lunch off the board. It was changed at ${formatSeconds(missed.committed)}.`,
  expert: `${node} reads version ${read} of menu. Version ${missed.version} was committed at ${formatSeconds(missed.committed)}, before the read began at ${formatSeconds(began)}.`,
});

export const secondLoad = (first: string, since: Micros, second: string) => ({
  eli5: `${first} is on its way to the cook. Now ${second} runs there, too, and asks the same.`,
  expert: `${first} has been loading menu since ${formatSeconds(since)}, and the cache sends ${second} to the database for the same value.`,
});

export const onlyCached = (node: string) => ({
  eli5: `${node} announces lunch, but only the board knows it. If it is wiped now, nobody does.`,
  expert: `${node} has a confirmation for menu, but only the cache has the value. A crash of the cache would lose it.`,
});

export const writeLost = (node: string, value: unknown) => ({
  eli5: `${node} announced “${formatValue(value)}” for lunch, but the cook has forgotten it.`,
  expert: `${node}’s write of ${formatValue(value)} was confirmed, but the database has neither that value nor a newer one.`,
});

/** What the inspector's rows mean. */
export const help = {
  operations: "How many it has done; the number is kept, so that none is used twice.",
  waiting: "What it was asked for meanwhile.",
  "last lease": "A lease is the cache’s time at a miss, in microseconds.",
  "void up to": "A write makes all leases so far void.",
  queries: "How many it works on now.",
};

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: INVALIDATE,
    label: "invalidate after write",
    eli5: "A child who tells the cook of another lunch also wipes the board. Without it all go on reading the old lunch.",
    expert:
      "Cache-aside: a write to the database is followed by a delete in the cache. Off: the old copy is served until its time to live ends.",
    source: "Nishtala 2013 §2",
    realWorld:
      "Facebook’s web servers delete the key after a write. Since that reached only their own caches, a daemon beside each database, mcsqueal, sends the deletes to all others (Nishtala 2013 §4.1).",
  },
  {
    id: SINGLE_FLIGHT,
    label: "single flight",
    eli5: "When the board is empty, one child runs to the cook, and the others wait. Without it all of them run.",
    expert:
      "While one web server loads a value, others who miss it are told to wait. Off: each of them sends the same query to the database.",
    source: "Nishtala 2013 §3.2.1",
    realWorld:
      "Facebook, September 2010: all clients took a value in the cache for invalid and asked the databases for it, with hundreds of thousands of queries a second. The site was down for 2.5 hours (R. Johnson, “More details on today’s outage”).",
  },
  {
    id: LEASE,
    label: "lease",
    eli5: "Only a child with a good ticket may write on the board. Whenever it is wiped, all tickets are void. Without it a slow child writes yesterday’s lunch on it.",
    expert:
      "A value may be set only with the lease of its miss, and a write makes that void. Off: a value that was loaded before the write is set after it, and stays.",
    source: "Nishtala 2013 §3.2.1",
    realWorld:
      "The npm package cache-manager 7.2.9 has none: a load that began before a write puts the old value over the new one. Without a time to live it stays for good.",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "policy",
    label: "Write policy",
    help: "What a web server does to change a value.",
    values: [
      {
        value: "cache-aside",
        label: "Cache-aside",
        help: "It writes to the database and deletes the copy.",
      },
      {
        value: "write-through",
        label: "Write-through",
        help: "It writes to the cache, which writes to the database before it confirms.",
      },
      {
        value: "write-back",
        label: "Write-back",
        help: "The cache confirms at once and writes to the database later.",
      },
    ],
    atStart: true,
  },
  {
    id: "ttl",
    label: "Time to live",
    help: "How long a copy may stay in the cache.",
    values: ["10", "5", "1"].map((value) => ({ value, label: `${value} s` })),
    range: { min: "0.2", max: "300", unit: "s" },
    atStart: true,
  },
  {
    id: "servers",
    label: "Web servers",
    help: "In a group of up to three, each reads 3.3 times per second. In a larger group, each reads 10 times.",
    values: ["3", "100"].map((value) => ({ value, label: value })),
    range: integerRange(1, 100),
    atStart: true,
  },
  workloadParameter,
  {
    id: "writes",
    label: "Write ratio",
    help: "How many of the requests that web servers think of are writes.",
    values: ["10", "1", "0"].map((value) => ({ value, label: `${value}%` })),
    range: { min: "0", max: "100", unit: "%" },
  },
];
