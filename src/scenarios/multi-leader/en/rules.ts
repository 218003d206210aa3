/** The rule by which conflicts are found, and who keeps it. */
import type { Rule } from "../../../kernel/settings.ts";
import { VECTORS } from "../rows.ts";
import { PARKER } from "./notes.ts";

export const rules: readonly Rule[] = [
  {
    id: VECTORS,
    label: "compare version vectors",
    eli5: "Each postcard says which other postcards its writer had read. Without that, every card looks like the newest plan.",
    expert:
      "A version replaces another only if its vector includes it. Off: whatever arrives overwrites the row. Last write wins does not use the vectors.",
    source: PARKER,
    realWorld:
      "Parker et al. (1983) introduced version vectors for the operating system LOCUS. Amazon’s Dynamo (2007) used them to keep concurrent versions of a shopping cart.",
  },
];
