/** Banks that keep paying each other while their money is counted. */
import {
  afterMs,
  nodeGroup,
  circleLayout,
  lesson,
  definePresets,
  SECOND,
  uniformMs,
  DEFAULT_FAULTS,
  numberOf,
} from "#sdk";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, rules } from "../../protocols/global-snapshot/text.ts";
import { presetTexts } from "./text.ts";
import { lab } from "./lab.ts";
import { latestSnapshot, tally } from "../../protocols/global-snapshot/metrics.ts";
import { conservation, consistentCut } from "../../protocols/global-snapshot/invariants.ts";
import { bankNode } from "../../protocols/global-snapshot/machine.ts";
import { BANK } from "../../protocols/global-snapshot/state.ts";
import { legend, renderer } from "../../protocols/global-snapshot/view.ts";

function banksOf(count: number) {
  const names = ["p", "q", "r", "s", "t", "u", "v", "w", "x"].slice(0, count);
  return {
    nodes: nodeGroup(names, { kind: BANK, behavior: bankNode }),
    layout: circleLayout(names, { offset: count === 2 ? -0.5 : 0 }),
  };
}

export const scenario = lesson({
  id: "global-snapshot",
  ...banksOf(3),
  variant: ({ banks }) => banksOf(numberOf(banks)),
  links: () => ({ latency: uniformMs(200, 700) }),
  parameters,
  rules,
  faults: { ...DEFAULT_FAULTS, stall: true },
  monitors: [consistentCut, conservation],
  metrics: [latestSnapshot, tally],
  dashboard: ["snapshot", "tally"],
  presets: definePresets(presetTexts, {
    two: (world) => ["fire p nextSnapshot", afterMs(world, 50, "fire q nextSnapshot")],
    busy: ["set banks 5", "set workload 4", "latency all 500ms"],
  }),
  renderers: { [BANK]: renderer },
  legend,
  pace: 0.4,
  recovery: 25 * SECOND,
  counterexamples,
  lab,
});
