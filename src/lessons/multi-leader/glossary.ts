import type { Term } from "#sdk";

const TOPIC = "Consistency";

export const terms: readonly Term[] = [
  {
    id: "multi-leader",
    term: "multi-leader replication",
    also: ["active–active", "multi-master", "update anywhere"],
    about: TOPIC,
    eli5: "Several computers may change the same list, and tell each other afterwards.",
    expert:
      "Several replicas accept writes to the same data and exchange them asynchronously. Writes are fast and stay available in a partition, but they can conflict.",
    related: ["write-conflict", "primary-backup", "eventual-consistency"],
  },
  {
    id: "write-conflict",
    term: "write conflict",
    about: TOPIC,
    eli5: "Two people change the same thing, and neither knows of the other’s change.",
    expert:
      "Two concurrent writes to one item. A system can drop one, keep both as siblings, or merge them. All replicas must decide alike.",
    related: ["concurrent", "siblings", "last-write-wins"],
  },
];
