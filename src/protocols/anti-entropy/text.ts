/** The text that this protocol shows to learners. */
import {
  formatSeconds,
  listOf,
  plural,
  workloadParameter,
  integerRange,
  type LogEvents,
  type Micros,
  type NodeId,
  type Parameter,
  type Rule,
} from "#sdk";
import { CHECKSUM, EVERY_MISMATCH, GRACE_PERIOD, NEWER_WINS, type Row } from "./rows.ts";

// In the child's version, animals keep copies of an address book and compare them over the phone.

export const DYNAMO = "DeCandia et al. 2007, §4.7";
export const TOMBSTONES = "Cassandra documentation, “Tombstones”";
export const CORRUPTION = "Bairavasundaram et al. 2008";

export type Keyed = Row & { readonly key: string };

/** The customers whose addresses are in the rows that the lesson’s story follows. */
export const CUSTOMERS = new Map([
  ["a", "Ann"],
  ["c", "Cy"],
  ["e", "Eve"],
  ["f", "Fay"],
  ["h", "Hal"],
  ["i", "Ida"],
  ["k", "Kim"],
  ["m", "Max"],
  ["n", "Ned"],
]);

/** Returns the name of a row's customer, or its key if it isn't in the story. */
export const customerOf = (key: string) => CUSTOMERS.get(key) ?? key;

const entry = ({ key, value }: Keyed) =>
  value === null
    ? `crosses ${customerOf(key)} out`
    : `writes down that ${customerOf(key)} lives in ${value}`;
const version = ({ key, value }: Keyed) =>
  value === null ? `a tombstone for ${key}` : `${key} = ${value}`;

export const logEvents = {
  written: (replica, row: Keyed) => ({
    eli5: `${replica} ${entry(row)}.`,
    expert: `${replica} stores ${version(row)} and sends it to its peers, once.`,
    weight: "detail",
  }),
  stored: (replica, row: Keyed & { from: NodeId }) => ({
    eli5: `${replica} listens to ${row.from} and ${entry(row)}.`,
    expert: `${replica} stores ${version(row)} from ${row.from}.`,
    weight: "detail",
  }),
  equal: (replica, { peer }: { peer: NodeId }) => ({
    eli5: `${replica} and ${peer} have the same codes, so their books match.`,
    expert: `${replica}’s hashes match ${peer}’s, so the repair ends.`,
    weight: "detail",
  }),
  shipped: (replica, { to, leaves, rows }: { to: NodeId; leaves: number; rows: number }) => ({
    eli5: `${replica} reads ${plural(leaves, "{n} page", "{n} pages")} out loud to ${to}.`,
    expert: `The trees differ in ${plural(leaves, "{n} leaf", "{n} leaves")}, so ${replica} sends ${plural(rows, "{n} row", "{n} rows")} to ${to}.`,
    source: DYNAMO,
  }),
  purged: (replica, { keys }: { keys: readonly string[] }) => ({
    eli5: `${replica} tidies up and erases ${listOf(keys.map(customerOf))}.`,
    expert: `${replica} purges the ${keys.length === 1 ? "tombstone" : "tombstones"} for ${listOf(keys)}.`,
    source: TOMBSTONES,
  }),
  rotted: (replica, row: Keyed) => ({
    eli5: `A drop of water smudges ${customerOf(row.key)} in ${replica}’s book.`,
    expert: `A bit flips on ${replica}’s disk, which now holds ${version(row)}. No error is reported.`,
    source: CORRUPTION,
    weight: "turn",
  }),
  "bad-checksum": (replica, { key }: { key: string }) => ({
    eli5: `${replica} sees that ${customerOf(key)} is smudged and says, “Ask someone else.”`,
    expert: `The row for ${key} fails its checksum at ${replica}, which refuses the read.`,
    source: CORRUPTION,
  }),
} satisfies LogEvents;

export const invariantInfo = {
  staysDeleted: {
    id: "stays-deleted",
    title: "Deleted rows stay deleted",
    eli5: "A crossed-out address doesn’t come back, as long as every animal hears about it in time.",
    source: TOMBSTONES,
  },
  damageContained: {
    id: "damage-contained",
    title: "Corruption is contained",
    eli5: "No one reads out a smudged address or copies it over a good one.",
    source: CORRUPTION,
  },
};

export const results = {
  wrongRead: (client: NodeId, key: string, value: string | null) => ({
    eli5: `${client} asks where ${customerOf(key)} lives and hears “${value ?? "nowhere"}.” That’s wrong!`,
    expert: `${client} got ${value ?? "nothing"} for ${customerOf(key)}’s address, which doesn’t match the last acknowledged write or any newer one.`,
  }),
  resurrected: (replica: NodeId, { key, value }: Keyed, deleted: Micros) => ({
    eli5: `${replica} crossed ${customerOf(key)} out, but now the old address, ${value}, is back.`,
    expert: `The row for ${key} was deleted at ${formatSeconds(deleted)}, but ${replica} no longer has the tombstone and has restored ${value}.`,
  }),
  tooLate: "The old value outlasted the 10 s grace period, so the guarantee doesn’t apply.",
  served: (replica: NodeId, key: string, { value }: Row) => ({
    eli5: `${replica} says that ${customerOf(key)} lives in ${value}. Nobody ever wrote that.`,
    expert: `${replica} returns the corrupt value ${key} = ${value}.`,
  }),
  spread: (replica: NodeId, key: string, { value }: Row) => ({
    eli5: `${replica} copies the smudged ${value} over a good address.`,
    expert: `${replica} replaces its intact copy of ${key} with the corrupt value ${value}.`,
  }),
};

/** Help text for the inspector's rows, by row name. */
export const help = {
  rows: "The rows that clients can read and write. † marks a tombstone.",
  tombstones:
    "The deletes that this replica still remembers. Each is purged after the 10 s grace period.",
};

export const rules: readonly Rule[] = [
  {
    id: GRACE_PERIOD,
    label: "keep tombstones for a grace period",
    eli5: "A crossed-out name stays in the book for a while. Otherwise, an animal who was away could bring the old address back.",
    expert:
      "A tombstone is kept for 10 s, so that repair can spread it. Without this rule, it’s purged within a second, and a replica that missed it brings the row back.",
    source: TOMBSTONES,
    realWorld:
      "Apache Cassandra keeps tombstones for gc_grace_seconds, ten days by default. Its documentation calls a row that comes back a zombie.",
  },
  {
    id: CHECKSUM,
    label: "verify checksums",
    eli5: "Each address has its own code, so you can tell when it’s smudged. Otherwise, the smudge could be copied into every book.",
    expert:
      "A row that fails its checksum isn’t served, and an intact copy replaces it. Without this rule, it’s served, and a repair can spread it.",
    source: CORRUPTION,
    realWorld:
      "The Hibari key-value store writes an MD5 checksum with all data and verifies it on every read.",
  },
  {
    id: NEWER_WINS,
    label: "compare timestamps",
    eli5: "You copy an address only if it’s newer than yours. Otherwise, old news could replace new news.",
    expert:
      "A replica keeps the version with the later timestamp. Without this rule, it keeps whichever one arrives last, so a repair can undo a write or a delete.",
    source: "Demers et al. 1987",
    realWorld:
      "Apache Cassandra stores a timestamp with every value, and the latest one wins no matter which arrives first.",
  },
  {
    id: EVERY_MISMATCH,
    label: "follow every mismatch",
    eli5: "If both halves of the book are different, you check both. Otherwise, you fix only one page each time.",
    expert:
      "A repair descends below every hash that differs. Without this rule, it follows only the first one, like a binary search, and leaves the other rows wrong.",
    source: DYNAMO,
    realWorld:
      "Apache Cassandra searches both subtrees of a node that differs, and streams every range that doesn’t match.",
  },
];

export const parameters: readonly Parameter[] = [
  {
    id: "repair",
    label: "Repair interval",
    help: "How often each replica compares its tree with a peer’s.",
    values: [
      { value: "often", label: "Every 2 s" },
      { value: "hourly", label: "Hourly", help: "Fire a replica’s repair timer to start one now." },
    ],
    range: { min: "1s", max: "600s" },
  },
  {
    id: "direction",
    label: "Repair direction",
    help: "Whether a replica that receives a leaf’s rows sends back the ones where its own copy is newer.",
    values: [
      { value: "push-pull", label: "Push-pull", help: "One repair updates both replicas." },
      { value: "one-way", label: "One-way", help: "One repair updates only one replica." },
    ],
  },
  {
    id: "disks",
    label: "Disks",
    help: "The mean time between bit flips on a replica’s disk.",
    values: [
      { value: "sound", label: "Healthy", help: "About once in 1,000 hours." },
      { value: "failing", label: "Failing", help: "About every 8 s." },
    ],
    range: { min: "1s", max: "600s" },
  },
  {
    id: "replicas",
    label: "Replicas",
    help: "How many copies of the table there are.",
    values: ["3", "2"].map((value) => ({ value, label: value })),
    range: integerRange(2, 9),
    atStart: true,
  },
  {
    id: "table",
    label: "Leaf size",
    help: "How many rows each leaf covers, which also picks the table. The small table has 16 rows. The large one has nine million, and n2 missed a write to one in every thousand.",
    values: [
      { value: "small", label: "Small table, 16 rows in all" },
      ...["3000", "1000", "100", "30"].map((value) => ({
        value,
        label: `Large table, ${value} rows per leaf`,
        costly: true as const,
      })),
    ],
    range: integerRange(30, 100_000, "rows per leaf"),
    atStart: true,
  },
  {
    id: "missed",
    label: "Missed rows",
    help: "Whether the rows that n2 missed are spread across the large table or next to each other.",
    values: [
      { value: "scattered", label: "Scattered" },
      { value: "together", label: "Contiguous" },
    ],
    atStart: true,
  },
  workloadParameter,
];
