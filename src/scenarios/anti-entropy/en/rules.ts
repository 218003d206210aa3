/** The rules that keep repair from doing harm, and who keeps them. */
import type { Rule } from "../../../kernel/settings.ts";
import { CHECKSUM, GRACE_PERIOD } from "../rows.ts";
import { CORRUPTION, TOMBSTONES } from "./notes.ts";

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
