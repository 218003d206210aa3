import type { Term } from "#sdk";

const TOPIC = "Consistency";

export const terms: readonly Term[] = [
  {
    id: "merkle-tree",
    term: "Merkle tree",
    also: ["hash tree"],
    about: TOPIC,
    eli5: "Check numbers for pages, for chapters and for the whole book. They lead you to the page that differs.",
    expert:
      "A tree in which each leaf is the hash of a range of data and each other node the hash of its children. Two replicas find a differing leaf by comparing O(log n) hashes.",
    related: ["anti-entropy"],
  },
  {
    id: "grace-period",
    term: "grace period",
    also: ["gc_grace_seconds"],
    about: TOPIC,
    eli5: "How long you remember that something was crossed out.",
    expert:
      "The time for which a tombstone is kept before it may be purged. Every replica must receive it in that time, or the deleted row can come back.",
    related: ["tombstone", "anti-entropy"],
  },
  {
    id: "silent-corruption",
    term: "silent corruption",
    also: ["bit rot"],
    about: TOPIC,
    eli5: "Something stored changes by itself, and no alarm goes off.",
    expert:
      "A storage device returns other data than was written, without an error. Only a checksum made at the time of writing reveals it.",
    related: ["merkle-tree"],
  },
];
