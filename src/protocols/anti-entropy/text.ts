/** The text that this protocol shows to learners. */
import {
  formatSeconds,
  plural,
  workloadParameter,
  integerRange,
  type LogEvents,
  type Micros,
  type NodeId,
  type Parameter,
  type Rule,
} from "#sdk";
import { CHECKSUM, GRACE_PERIOD, type Row } from "./rows.ts";

// What replicas tell of themselves. For a child, friends keep copies of an address book and compare them on the phone.

export const DYNAMO = "DeCandia et al. 2007, §4.7";
export const TOMBSTONES = "Cassandra documentation, “Tombstones”";
export const CORRUPTION = "Bairavasundaram et al. 2008";

export type Keyed = Row & { readonly key: string };

const entry = ({ key, value }: Keyed) =>
  value === null ? `crosses ${key} out` : `writes down that ${key} lives in ${value}`;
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
    expert: `${replica} takes ${version(row)} from ${row.from}.`,
    weight: "detail",
  }),
  equal: (replica, { peer }: { peer: NodeId }) => ({
    eli5: `${replica} and ${peer} have the same check numbers.`,
    expert: `The hashes from ${peer} match those of ${replica}. The repair ends.`,
    weight: "detail",
  }),
  shipped: (replica, { to, leaves, rows }: { to: NodeId; leaves: number; rows: number }) => ({
    eli5: `${replica} reads ${plural(leaves, "{n} page", "{n} pages")} out to ${to}.`,
    expert: `The trees differ in ${plural(leaves, "{n} leaf", "{n} leaves")}, so ${replica} ships ${plural(rows, "{n} row", "{n} rows")} to ${to}.`,
    source: DYNAMO,
  }),
  purged: (replica, { keys }: { keys: readonly string[] }) => ({
    eli5: `${replica} rubs out what was crossed out: ${keys.join(", ")}.`,
    expert: `${replica} purges the tombstone of ${keys.join(" and ")}.`,
    source: TOMBSTONES,
  }),
  rotted: (replica, row: Keyed) => ({
    eli5: `A drop of water smudges ${row.key} in the book of ${replica}.`,
    expert: `A bit flips on the disk of ${replica}. It now holds ${version(row)}, and has not noticed.`,
    source: CORRUPTION,
    weight: "turn",
  }),
  "bad-checksum": (replica, { key }: { key: string }) => ({
    eli5: `${replica} sees that ${key} is smudged, and says: “Ask somebody else.”`,
    expert: `The checksum of ${key} does not match at ${replica}, so it refuses the read.`,
    source: CORRUPTION,
  }),
} satisfies LogEvents;

// What the promises are called, and what is said when one breaks.

export const invariantInfo = {
  staysDeleted: {
    id: "stays-deleted",
    title: "Deleted rows stay deleted",
    eli5: "A deleted row does not come back, if all replicas learn of the delete within 10 s.",
    source: TOMBSTONES,
  },
  damageContained: {
    id: "damage-contained",
    title: "Damage is contained",
    eli5: "A damaged row is never returned to a client, and never replaces a good copy of itself.",
    source: CORRUPTION,
  },
};

export const results = {
  resurrected: (replica: NodeId, { key, value }: Keyed, deleted: Micros) => ({
    eli5: `${replica} had crossed ${key} out, but now has the old entry ${value} again.`,
    expert: `${key} was deleted at ${formatSeconds(deleted)}, but ${replica} has no tombstone any more and stores the older value ${value}.`,
  }),
  tooLate: "But the old value outlived the grace period of 10 s. Nothing was guaranteed.",
  served: (replica: NodeId, key: string, { value }: Row) => ({
    eli5: `${replica} says that ${key} lives in ${value}. Nobody ever wrote that.`,
    expert: `${replica} returns the damaged value ${key} = ${value}.`,
  }),
  spread: (replica: NodeId, key: string, { value }: Row) => ({
    eli5: `${replica} has copied the smudged ${value} over its good entry.`,
    expert: `${replica} replaces its intact copy of ${key} with the damaged value ${value}.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  rows: "The rows that clients can name. † is a tombstone.",
  tombstones: "Deletes that it still remembers. Each is purged after the grace period of 10 s.",
};

// The rules that keep repair from doing harm, and who keeps them.

export const rules: readonly Rule[] = [
  {
    id: GRACE_PERIOD,
    label: "keep tombstones for a grace period",
    eli5: "A crossed-out entry stays in the book for a while. Otherwise a friend who was away tells you the old address again.",
    expert:
      "A tombstone is kept for 10 s, so that repair can spread it. Off: it is purged within a second, and a replica that missed it brings the row back.",
    source: TOMBSTONES,
    realWorld:
      "Apache Cassandra keeps tombstones for gc_grace_seconds, ten days by default. Its documentation calls a row that comes back a zombie.",
  },
  {
    id: CHECKSUM,
    label: "verify checksums",
    eli5: "Each entry has its own check number, so you can see when it is smudged. Otherwise the smudge may be copied into every book.",
    expert:
      "A row that fails its checksum is not served, and loses against an intact copy. Off: it is served, and repair may spread it.",
    source: CORRUPTION,
    realWorld:
      "The key–value store Hibari writes an MD5 checksum with all data and verifies it at each read.",
  },
];

// What a learner may set: how often replicas compare, how good their disks are, and the table.

export const parameters: readonly Parameter[] = [
  {
    id: "repair",
    label: "Repair interval",
    help: "How often each replica compares its tree with that of a peer.",
    values: [
      { value: "often", label: "Every 2 s" },
      { value: "hourly", label: "Hourly", help: "Fire a replica’s repair timer to start one now." },
    ],
    range: { min: "1s", max: "600s" },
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
    label: "Table size",
    help: "16 rows, or nine million of which n2 has missed one in a thousand.",
    values: [
      { value: "small", label: "16 rows" },
      ...["3000", "1000", "100", "30"].map((value) => ({
        value,
        label: `Large, ${value} rows per leaf`,
        costly: true as const,
      })),
    ],
    range: integerRange(30, 100_000, "rows per leaf"),
    atStart: true,
  },
  {
    id: "missed",
    label: "Missed rows",
    help: "Where in the large table the rows lie that n2 has missed.",
    values: [
      { value: "scattered", label: "Scattered" },
      { value: "together", label: "Contiguous" },
    ],
    atStart: true,
  },
  workloadParameter,
];
