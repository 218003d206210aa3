/** Processes that do things and write letters, and clocks that tell which event knew of which. */
import { nodeGroup, lesson, SECOND, DEFAULT_FAULTS, circleLayout, numberOf } from "#sdk";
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

const NAMES = ["p", "q", "r", "s", "t", "u", "v", "w", "x"];
const TRIANGLE = { p: { x: 0.18, y: 0.26 }, q: { x: 0.82, y: 0.5 }, r: { x: 0.36, y: 0.8 } };

function groupOf(size: number) {
  const names = NAMES.slice(0, size);
  return {
    nodes: nodeGroup(names, { kind: "process", behavior: processNode, config }),
    layout: size === 3 ? TRIANGLE : circleLayout(names),
    receivers: { nextLetter: names },
  };
}

export const scenario = lesson({
  id: "vector-clocks",
  ...groupOf(3),
  variant: ({ processes }) => groupOf(numberOf(processes)),
  links: () => ({ latency: { type: "uniform", low: 0.3 * SECOND, high: 0.6 * SECOND } }),
  parameters,
  rules,
  monitors: [strongClockCondition],
  faults: { ...DEFAULT_FAULTS, loss: 0.3, duplication: 0.3, down: 2 },
  renderers: { process: renderer },
  legend,
  pace: 0.4,
  counterexamples,
  lab,
});
