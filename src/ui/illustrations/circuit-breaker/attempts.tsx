/** One request's attempts on a time axis. */
import type { Store } from "../../../protocols/circuit-breaker/store.ts";
import type { Drawing } from "../kit/index.ts";
import { Attempts } from "./parts/Charts.tsx";

export default {
  sizes: [
    [720, 170],
    [360, 115],
  ],
  describe: ({ facts }) => `Attempts so far: ${facts.tries.length}.`,
  Picture: Attempts,
} satisfies Drawing<Store>;
