/** The words of caches, in English. */
import type { Term } from "#sdk";

const TOPIC = "Scaling out";

export const terms: readonly Term[] = [
  {
    id: "cache-aside",
    term: "cache-aside",
    also: ["look-aside cache", "lazy loading"],
    about: TOPIC,
    eli5: "First look at the board. If it is empty, ask the cook and write the answer on the board.",
    expert:
      "The application reads the cache first, loads from the database after a miss and sets the value itself. After a write to the database it deletes the copy.",
    related: ["time-to-live", "cache-stampede"],
  },
  {
    id: "time-to-live",
    term: "time to live",
    also: ["TTL"],
    about: TOPIC,
    eli5: "How long the chalk lasts on the board.",
    expert:
      "How long a copy may be used before it must be loaded anew. It bounds how old a read can be when an invalidation is lost, and each end of it costs a miss.",
    related: ["cache-aside", "cache-stampede"],
  },
  {
    id: "cache-stampede",
    term: "cache stampede",
    also: ["dog-piling"],
    about: TOPIC,
    eli5: "The board is empty, and all children run to the cook at once.",
    expert:
      "A busy key leaves the cache, and all who miss it load the same value: 1 + reads per second × time until the new copy is there. Remedies: single flight, refreshing early, serving the old value meanwhile.",
    related: ["cache-aside", "time-to-live", "single-flight"],
  },
  {
    id: "single-flight",
    term: "single flight",
    also: ["request coalescing", "request collapsing"],
    about: TOPIC,
    eli5: "One child asks the cook, and the others wait for the answer.",
    expert:
      "Of several requests for the same thing at the same time only one is carried out, and all get its result. Within one process it is a map of calls under way; across processes it takes a lock or a lease at the cache.",
    related: ["cache-stampede"],
  },
];
