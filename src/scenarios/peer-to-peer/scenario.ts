/** One file, one server, and peers that all want the file at once. */
import { SECOND } from "../../kernel/time.ts";
import { lesson, USUAL_FAULTS } from "../../protocols/lesson.ts";
import { presetsOf } from "../../protocols/presets.ts";
import counterexamples from "./convictions.json" with { type: "json" };
import { parameters } from "./en/knobs.ts";
import { presetTexts } from "./en/presets.ts";
import { rules } from "./en/rules.ts";
import { lab } from "./lab.ts";
import { chunkTable, progress } from "./meters.ts";
import { eachChunkOnce, reciprocation } from "./promises.ts";
import { swarmOf } from "./swarm.ts";
import { legend, renderers } from "./view.ts";

const THIRTY = ["set peers 30", "set chunks 100", "set uplink 10"];

export const scenario = lesson({
  id: "peer-to-peer",
  ...swarmOf({ peers: "4", chunks: "8", uplink: "1", riders: "none" }),
  variant: (choices) => swarmOf(choices),
  parameters,
  lab,
  rules,
  faults: { ...USUAL_FAULTS, stall: true },
  monitors: [eachChunkOnce, reciprocation],
  metrics: [chunkTable, progress],
  dashboard: ["chunks", "time"],
  presets: presetsOf(presetTexts, {
    leaves: () => ["crash server"],
    thirty: THIRTY,
    alone: [...THIRTY, "set sharing off"],
    riders: [...THIRTY, "set riders some"],
  }),
  renderers,
  legend,
  recovery: 30 * SECOND,
  counterexamples,
});
