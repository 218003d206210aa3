/** Banks that keep paying each other while their money is counted. */
import { SECOND } from "../../kernel/time.ts";
import { group, inCircle, lesson, uniformMs, USUAL_FAULTS } from "../../protocols/lesson.ts";
import { after, presetsOf } from "../../protocols/presets.ts";
import counterexamples from "./convictions.json" with { type: "json" };
import { parameters } from "./en/knobs.ts";
import { presetTexts } from "./en/presets.ts";
import { rules } from "./en/rules.ts";
import { lab } from "./lab.ts";
import { latestSnapshot, tally } from "./meters.ts";
import { conservation, consistentCut } from "./promises.ts";
import { bankNode } from "./protocol.ts";
import { BANK } from "./state.ts";
import { legend, renderer } from "./view.ts";

function banksOf(count: number) {
  const names = ["p", "q", "r", "s", "t"].slice(0, count);
  return {
    nodes: group(names, { kind: BANK, behavior: bankNode }),
    layout: inCircle(names, { offset: count === 2 ? -0.5 : 0 }),
  };
}

export const scenario = lesson({
  id: "global-snapshot",
  ...banksOf(3),
  variant: ({ banks }) => banksOf(Number(banks)),
  links: () => ({ latency: uniformMs(200, 700) }),
  parameters,
  rules,
  faults: { ...USUAL_FAULTS, stall: true },
  monitors: [consistentCut, conservation],
  metrics: [latestSnapshot, tally],
  dashboard: ["snapshot", "tally"],
  presets: presetsOf(presetTexts, {
    two: (world) => ["fire p nextSnapshot", after(world, 50, "fire q nextSnapshot")],
    busy: ["set banks 5", "set workload 4", "latency all 500ms"],
  }),
  renderers: { [BANK]: renderer },
  legend,
  pace: 0.4,
  recovery: 25 * SECOND,
  counterexamples,
  lab,
});
