/** Vector clocks: processes whose timestamps show exactly which events happened before which. */
import {
  nodeGroup,
  lesson,
  SECOND,
  DEFAULT_FAULTS,
  circleLayout,
  numberOf,
  type Choices,
} from "#sdk";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { lab } from "./lab.ts";
import { strongClockCondition } from "../../protocols/vector-clocks/invariants.ts";
import { processNode, type ProcessConfig } from "../../protocols/vector-clocks/machine.ts";
import { clocks } from "../../protocols/vector-clocks/clocks.ts";
import { examples } from "../../protocols/vector-clocks/examples.ts";
import { historyPictures } from "../../protocols/vector-clocks/history.ts";
import { household } from "../../protocols/vector-clocks/household.ts";
import { storePictures } from "../../protocols/vector-clocks/store.ts";
import { lostItems, missedCauses } from "../../protocols/vector-clocks/metrics.ts";
import { legend, rendererFor } from "../../protocols/vector-clocks/view.ts";
import { parameters, rules } from "../../protocols/vector-clocks/text.ts";

/** An hour is long enough that only the user triggers events. */
const NEVER = [3_600 * SECOND, 3_600 * SECOND] as const;

const config: ProcessConfig = {
  pauses: {
    on: { nextEvent: [3 * SECOND, 7 * SECOND], nextLetter: [SECOND, 2.5 * SECOND] },
    busy: { nextEvent: [0.8 * SECOND, 2 * SECOND], nextLetter: [0.4 * SECOND, SECOND] },
    off: { nextEvent: NEVER, nextLetter: NEVER },
  },
};

const IDS = ["p", "q", "r", "s", "t", "u", "v", "w", "x"];
const TRIANGLE = { p: { x: 0.14, y: 0.2 }, q: { x: 0.5, y: 0.8 }, r: { x: 0.86, y: 0.2 } };

function groupOf(size: number) {
  const names = IDS.slice(0, size);
  return {
    nodes: nodeGroup(names, { kind: "process", behavior: processNode, config }),
    layout: size === 3 ? TRIANGLE : circleLayout(names),
    portrait: size === 3 ? TRIANGLE : circleLayout(names),
    receivers: { nextLetter: names },
  };
}

/** Returns links on which a message takes `delay` simulated µs, give or take a third. */
function linksWith(delay: number) {
  const spread = Math.round(delay / 3);
  const latency = { type: "uniform", low: delay - spread, high: delay + spread } as const;
  return () => ({ latency });
}

function variantOf({ processes = "3", delay = "450ms", payload = "clock" }: Choices) {
  return {
    ...groupOf(numberOf(processes)),
    links: linksWith(numberOf(delay)),
    renderers: { process: rendererFor(payload) },
  };
}

export const scenario = lesson({
  id: "vector-clocks",
  emblems: { p: "shopping-cart" },
  version: 2,
  ...variantOf({}),
  variant: variantOf,
  names: {
    p: "Paula",
    q: "Quinn",
    r: "Rosa",
    s: "Sam",
    t: "Tara",
    u: "Uma",
    v: "Vic",
    w: "Wendy",
    x: "Xena",
  },
  childNames: {
    clock: "numbers",
    stored: "her card",
    arrived: "just came",
    "stamped too low": "numbers too small",
    "own + 1": "add one",
    "Conflict: keep both": "Keep both!",
    "Newer: replace": "Take the new one",
    "Old news: ignore": "Old news: toss it",
    "Same: ignore": "Same: toss it",
    "To spot old news, count the events that you know about":
      "One block for each thing that you know about",
    "Quinn’s clock, before and after a crash": "Quinn’s numbers, before and after his nap",
    message: "card",
    Message: "Card",
    "merge on receive": "copy bigger numbers",
    "Merge on receive": "Copy bigger numbers",
    "Dots are events, and arrows are messages": "Each arrow is a card in the mail",
  },
  parameters,
  rules,
  violations: {
    "clock-condition": ["Vectors got two events’ order wrong", "The numbers got mixed up!"],
  },
  monitors: [strongClockCondition],
  metrics: [
    lostItems,
    missedCauses,
    ...storePictures,
    clocks,
    household,
    ...historyPictures,
    ...examples,
  ],
  board: { figure: "spacetime", side: "below" },
  faults: { ...DEFAULT_FAULTS, loss: 0.3, duplication: 0.3, down: 2 },
  legend,
  pace: 0.4,
  counterexamples,
  lab,
});
