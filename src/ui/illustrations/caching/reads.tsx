/** The hits and the queries per 1,000 reads. */
import type { Thousand } from "../../../protocols/caching/metrics.ts";
import type { Drawing } from "../kit/index.ts";
import { Reads } from "./parts/Reads.tsx";

export default {
  sizes: [
    [720, 290],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) => `Every 1,000 reads cause ${facts.queries} queries.`,
  Picture: Reads,
} satisfies Drawing<Thousand>;
