/** Lamport clocks: processes that keep one list in the same order by nothing but numbers on their messages. */
import {
  assuming,
  disksSurvive,
  nodeGroup,
  lesson,
  MILLISECOND,
  SECOND,
  uniformMs,
  DEFAULT_FAULTS,
  circleLayout,
  numberOf,
  type NodeId,
  type Position,
} from "#sdk";
import * as invariants from "../../protocols/lamport-clocks/invariants.ts";
import { processNode } from "../../protocols/lamport-clocks/machine.ts";
import { orderingCosts } from "../../protocols/lamport-clocks/metrics.ts";
import { NOBODY, type ProcessConfig } from "../../protocols/lamport-clocks/state.ts";
import { processLegend, processRenderer } from "../../protocols/lamport-clocks/view.ts";
import { PROCESS } from "../../protocols/lamport-clocks/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { lab } from "./lab.ts";
import { faultPresets } from "./presets.ts";
import { parameters, rules } from "./text.ts";

const config: ProcessConfig = {
  pauses: {
    on: [2_500 * MILLISECOND, 5 * SECOND],
    busy: [700 * MILLISECOND, 1_400 * MILLISECOND],
    // An hour: nothing happens but what a hand makes happen.
    off: [3_600 * SECOND, 3_600 * SECOND],
  },
  resend: 1_500 * MILLISECOND,
};

/** The first three are the processes of the paper's Figure 1. */
const NAMES = ["p", "q", "r", "s", "t", "u", "v", "w", "x"];

const TRIANGLE: Readonly<Record<NodeId, Position>> = {
  p: { x: 0.18, y: 0.26 },
  q: { x: 0.82, y: 0.5 },
  r: { x: 0.36, y: 0.8 },
};

function groupOf(size: number) {
  const names = NAMES.slice(0, size);
  return {
    nodes: nodeGroup(names, { kind: PROCESS, behavior: processNode, config }),
    layout: size === 3 ? TRIANGLE : circleLayout(names),
    receivers: { nextUpdate: [...names, NOBODY] },
  };
}

export const scenario = lesson({
  id: "lamport-clocks",
  ...groupOf(3),
  variant: ({ processes }) => groupOf(numberOf(processes)),
  // As the paper assumes: messages arrive in the order in which they were sent.
  links: () => ({ latency: uniformMs(250, 450), order: "fifo" }),
  parameters,
  rules,
  monitors: [invariants.clockCondition, invariants.sameOrder, invariants.causesFirst].map(
    (monitor) => assuming(monitor, disksSurvive),
  ),
  metrics: [orderingCosts],
  faults: { ...DEFAULT_FAULTS, loss: 0.3, duplication: 0.3 },
  renderers: { [PROCESS]: processRenderer },
  legend: processLegend,
  presets: faultPresets,
  pace: 0.4,
  recovery: 15 * SECOND,
  counterexamples,
  lab,
});
