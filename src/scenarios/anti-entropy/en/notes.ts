/** What replicas tell of themselves. For a child, friends keep copies of an address book and compare them on the phone. */
import type { NodeId } from "../../../kernel/behavior.ts";
import type { LogEvents } from "../../../protocols/notes.ts";
import { plural } from "../../../text/plural.ts";
import type { Row } from "../rows.ts";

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
