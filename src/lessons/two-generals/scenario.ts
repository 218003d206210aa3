/** Two generals try to agree on an attack over a link that can lose messages. */
import { lesson, MILLISECOND, DEFAULT_FAULTS, formatSpan, numberOf } from "#sdk";
import { examples } from "../../protocols/two-generals/examples.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, rules } from "../../protocols/two-generals/text.ts";
import { knowledge } from "../../protocols/two-generals/knowledge.ts";
import { proofSteps } from "../../protocols/two-generals/proof.ts";
import { timetable, valley } from "../../protocols/two-generals/valley.ts";
import { calendar, lastDawn, lastNights, tally } from "../../protocols/two-generals/metrics.ts";
import {
  allArrive,
  coordinatedAttack,
  onlyTheLast,
} from "../../protocols/two-generals/invariants.ts";
import { general, GENERAL } from "../../protocols/two-generals/machine.ts";
import { nightLength } from "../../protocols/two-generals/schedule.ts";
import { renderer } from "../../protocols/two-generals/view.ts";
import { lab } from "./lab.ts";

const SLOWEST = 120 * MILLISECOND;

export const scenario = lesson({
  id: "two-generals",
  version: 2,
  nodes: ["g1", "g2"].map((id) => ({ id, kind: GENERAL, behavior: general })),
  links: () => ({
    latency: { type: "uniform", low: 80 * MILLISECOND, high: SLOWEST },
  }),
  parameters,
  // The length of the night is fixed for a run, but it changes neither the nodes nor the links.
  variant: () => ({}),
  validateSettings(settings) {
    const confirmations = numberOf(settings.parameters["confirmations"]);
    const needed = (confirmations + 1) * SLOWEST;
    return needed < nightLength(settings)
      ? null
      : `${confirmations} acknowledgments can take ${formatSpan(needed)}; choose a longer night first`;
  },
  rules,
  violations: {
    "coordinated-attack": [
      "A general attacked alone at least once",
      "Someone went to the seesaw alone!",
    ],
    "only-the-last": [
      "A lone attack, not due to the last message",
      "Someone went without waiting!",
    ],
    "all-arrive": [
      "All messages arrived, but an army stayed put",
      "Every plane landed, but someone stayed home!",
    ],
  },
  monitors: [coordinatedAttack, onlyTheLast, allArrive],
  // Only three nights fit in the lab on a phone.
  metrics: [
    tally,
    lastDawn,
    lastNights("recent", 3),
    valley,
    timetable,
    knowledge,
    calendar,
    ...proofSteps,
    ...examples,
  ],
  faults: { ...DEFAULT_FAULTS, drift: 0 },
  presets: [
    {
      id: "valley",
      label: "10% message loss",
      key: "V",
      help: "From now on, the link loses one message in ten.",
      script: () => ["loss all 10%"],
    },
    {
      id: "ten",
      label: "Ten acknowledgments",
      key: "T",
      help: "Starts a new run with ten acknowledgments and 10% message loss.",
      opens: ["set confirmations 10", "loss all 10%"],
    },
  ],
  renderers: { [GENERAL]: renderer },
  layout: { g1: { x: 0.2, y: 0.45 }, g2: { x: 0.8, y: 0.45 } },
  portrait: { g1: { x: 0.2, y: 0.45 }, g2: { x: 0.8, y: 0.45 } },
  names: { g1: "Alice", g2: "Bob" },
  // The generals become children, who carry no swords.
  childFaces: { girl: ["Alice"], boy: ["Bob"] },
  childNames: {
    "attack at dawn": "Seesaw?",
    attack: "go",
    Attack: "Seesaw",
    ack: "OK",
    acks: "OKs",
    "ack 1": "Bob’s OK",
    "ack 2": "Alice’s OK",
    "ack 1 lost?": "OK lost?",
    "ack 2 lost?": "OK lost?",
    "I need ack 1": "I need an OK",
    "I need ack 2": "I need an OK",
    "decisions to attack": "went to play",
    "decisions to stay": "stayed home",
    "in camp": "at home",
    marched: "at play",
    "Victory!": "Whee!",
    "wiped out": "Thump!",
    "It takes both armies": "It takes two",
    captured: "stuck",
    "Acknowledgments (k)": "Answer planes",
  },
  board: { figure: "recent", side: "below" },
  legend: [],
  lab,
  counterexamples,
});
