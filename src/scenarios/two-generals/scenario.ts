/** Two generals, a valley full of enemies between them, and messengers of whom some do not arrive. */
import { MILLISECOND } from "../../kernel/time.ts";
import { lesson, USUAL_FAULTS } from "../../protocols/lesson.ts";
import counterexamples from "./convictions.json" with { type: "json" };
import { parameters } from "./en/knobs.ts";
import { rules } from "./en/rules.ts";
import { lastNights, tally } from "./meters.ts";
import { allArrive, coordinatedAttack, onlyTheLast } from "./promises.ts";
import { general, GENERAL } from "./protocol.ts";
import { legend, renderer } from "./view.ts";
import { lab } from "./lab.ts";

export const scenario = lesson({
  id: "two-generals",
  nodes: ["g1", "g2"].map((id) => ({ id, kind: GENERAL, behavior: general })),
  links: () => ({
    latency: { type: "uniform", low: 80 * MILLISECOND, high: 120 * MILLISECOND },
  }),
  parameters,
  rules,
  monitors: [coordinatedAttack, onlyTheLast, allArrive],
  metrics: [lastNights, tally],
  faults: { ...USUAL_FAULTS, drift: 0 },
  presets: [
    {
      id: "valley",
      label: "10% message loss",
      key: "V",
      help: "From now on one messenger in ten is caught.",
      script: () => ["loss all 10%"],
    },
    {
      id: "ten",
      label: "Ten confirmations",
      key: "T",
      help: "A new run: the plan is confirmed ten times, and one messenger in ten is caught.",
      opens: ["set confirmations 10", "loss all 10%"],
    },
  ],
  renderers: { [GENERAL]: renderer },
  layout: { g1: { x: 0.2, y: 0.45 }, g2: { x: 0.8, y: 0.45 } },
  legend,
  lab,
  counterexamples,
});
