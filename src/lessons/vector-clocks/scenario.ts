/** Three processes that do things and write letters, and clocks that tell which event knew of which. */
import { nodeGroup, lesson, SECOND, DEFAULT_FAULTS } from "#sdk";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { lab } from "./lab.ts";
import { strongClockCondition } from "../../protocols/vector-clocks/invariants.ts";
import { processNode, type ProcessConfig } from "../../protocols/vector-clocks/machine.ts";
import { legend, renderer } from "../../protocols/vector-clocks/view.ts";
import { parameters, rules } from "../../protocols/vector-clocks/text.ts";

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
  nodes: nodeGroup(PROCESSES, { kind: "process", behavior: processNode, config }),
  links: () => ({ latency: { type: "uniform", low: 0.3 * SECOND, high: 0.6 * SECOND } }),
  parameters,
  rules,
  monitors: [strongClockCondition],
  faults: { ...DEFAULT_FAULTS, loss: 0.3, duplication: 0.3, down: 2 },
  receivers: { nextLetter: PROCESSES },
  renderers: { process: renderer },
  layout: { p: { x: 0.18, y: 0.26 }, q: { x: 0.82, y: 0.5 }, r: { x: 0.36, y: 0.8 } },
  legend,
  pace: 0.4,
  counterexamples,
  lab,
});
