/** Ways to make the evidence mislead. */
import type { Preset } from "#sdk";

export const presets: readonly Preset[] = [
  {
    id: "lose-reports",
    label: "Drop db’s reports",
    help: "db works on, but its spans are missing. Its time now looks like cart’s own.",
    script: () => ["cut db-ops"],
  },
  {
    id: "wrong-clock",
    label: "Set bank’s clock back",
    help: "In the waterfall, bank then seems to answer before it is called.",
    script: () => ["clock bank -300ms"],
  },
];
