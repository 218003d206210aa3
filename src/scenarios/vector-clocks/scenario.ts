/** Three processes that do things and write letters, and clocks that tell which event knew of which. */
import { SECOND } from "../../kernel/time.ts";
import { group, lesson, USUAL_FAULTS } from "../../protocols/lesson.ts";
import counterexamples from "./convictions.json" with { type: "json" };
import { lab } from "./lab.ts";
import { strongClockCondition } from "./promise.ts";
import { processNode, type ProcessConfig } from "./protocol.ts";
import { legend, renderer } from "./view.ts";
import { rules } from "./en/rules.ts";
import { parameters } from "./en/knobs.ts";

/** An hour: nothing happens but what a hand makes happen. */
const NEVER = [3_600 * SECOND, 3_600 * SECOND] as const;

const config: ProcessConfig = {
  pauses: {
    on: { nextEvent: [3 * SECOND, 7 * SECOND], nextLetter: [SECOND, 2.5 * SECOND] },
    busy: { nextEvent: [0.8 * SECOND, 2 * SECOND], nextLetter: [0.4 * SECOND, SECOND] },
    off: { nextEvent: NEVER, nextLetter: NEVER },
  },
};

const PROCESSES = ["p", "q", "r"];

export const scenario = lesson({
  id: "vector-clocks",
  nodes: group(PROCESSES, { kind: "process", behavior: processNode, config }),
  links: () => ({ latency: { type: "uniform", low: 0.3 * SECOND, high: 0.6 * SECOND } }),
  parameters,
  rules,
  monitors: [strongClockCondition],
  faults: { ...USUAL_FAULTS, loss: 0.3, duplication: 0.3, down: 2 },
  receivers: { nextLetter: PROCESSES },
  renderers: { process: renderer },
  layout: { p: { x: 0.18, y: 0.26 }, q: { x: 0.82, y: 0.5 }, r: { x: 0.36, y: 0.8 } },
  legend,
  pace: 0.4,
  counterexamples,
  lab,
});
