import type { Term } from "#sdk";

const TOPIC = "Scaling out";

export const terms: readonly Term[] = [
  {
    id: "shard",
    term: "shard",
    also: ["sharding", "horizontal partitioning"],
    about: TOPIC,
    eli5: "One part of a big list, kept by its own computer.",
    expert:
      "A subset of a table’s rows, and the machine or group of replicas that serves it. Rows are assigned by ranges of a key, by its hash, or by a directory.",
    related: ["shard-directory", "consistent-hashing"],
  },
  {
    id: "shard-directory",
    term: "shard directory",
    also: ["shard map"],
    about: TOPIC,
    eli5: "The list that says which computer keeps which part.",
    expert:
      "A service that records the owner of each range of keys. Clients cache its answers, so each shard must check that a key is still its own.",
    related: ["shard", "fencing"],
  },
  {
    id: "hot-spot",
    term: "hot spot",
    also: ["hot shard", "hot range"],
    about: TOPIC,
    eli5: "One computer gets much more work than the others.",
    expert:
      "A shard or range with far more than its share of the load. It is saturated first and so limits the whole system.",
    related: ["shard", "hot-key"],
  },
  {
    id: "hot-key",
    term: "hot key",
    about: TOPIC,
    eli5: "One thing that very many people ask for.",
    expert:
      "A single key with a large share h of all requests. While one machine serves it, no number of shards carries more than 1/h times the load of one machine.",
    related: ["hot-spot"],
  },
];
