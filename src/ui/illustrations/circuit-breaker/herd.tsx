/** The retries that follow a restart, stacked by when they arrive. */
import type { Store } from "../../../protocols/circuit-breaker/store.ts";
import type { Drawing } from "../kit/index.ts";
import { Herd } from "./parts/Charts.tsx";

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { herd } }) =>
    `Retries: ${herd?.slots.length ?? 0}. Tenths of a second that they cover: ${new Set(herd?.slots).size}.`,
  Picture: Herd,
} satisfies Drawing<Store>;
