import type { Term } from "#sdk";

const TOPIC = "Consistency";

export const terms: readonly Term[] = [
  {
    id: "multi-leader",
    term: "multi-leader replication",
    also: ["active–active", "multi-master", "update anywhere"],
    about: TOPIC,
    eli5: "Several computers can change the same list and tell each other afterward.",
    expert:
      "Several replicas accept writes to the same data and exchange them asynchronously. Writes are fast and stay available during a partition, but they can conflict.",
    related: ["write-conflict", "primary-backup", "eventual-consistency"],
  },
  {
    id: "write-conflict",
    term: "write conflict",
    about: TOPIC,
    eli5: "Two people change the same thing, and neither knows about the other’s change.",
    expert:
      "Two concurrent writes to the same item. A system can discard one, keep both as siblings, or merge them, as long as every replica makes the same choice.",
    related: ["concurrent", "siblings", "last-write-wins"],
  },
];
