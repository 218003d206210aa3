/** A SWIM group, in which each member pings one other at a time and piggybacks updates on its messages. */
import { circleLayout, lesson, DEFAULT_FAULTS, numberOf } from "#sdk";
import { beliefs, disputeAt, load, period } from "../../protocols/swim/close-ups.ts";
import { opinions } from "../../protocols/swim/figure.ts";
import { accuracy, noFalseSuspicion, strongCompleteness } from "../../protocols/swim/invariants.ts";
import { failures, firstPings, misjudged } from "../../protocols/swim/metrics.ts";
import { outages } from "../../protocols/swim/outages.ts";
import { tables } from "../../protocols/swim/table.ts";
import { parameters } from "../../protocols/swim/text.ts";
import { groupOf, swimLatency, swimTimers } from "../../protocols/swim/nodes.ts";
import { memberRenderer, swimLegend } from "../../protocols/swim/view.ts";
import { MEMBER } from "../../protocols/swim/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { presets } from "./presets.ts";
import { rules } from "./text.ts";
import { lab } from "./lab.ts";

const PLAYERS = "Amy Bo Cleo Dev Eva Finn Gia Hal Ivy Jon Kim Lou".split(" ");
const LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ".split("");

const CHILD_WORDS = {
  "Who’s still in the game?": "Who’s still awake?",
  "A player’s # goes up when they deny a rumor": "A bigger number means newer news",
  "Who pings whom in one period?": "Who calls whom?",
  "not pinged": "no call",
  "not picked": "no call",
  "Silence versus timeout": "Who speaks up in time?",
  "routes to": "strings to",
  "Checks per period": "Calls at the same time",
  SWIM: "One call each",
  "All-to-all": "Call everyone",
  "no ack": "no answer",
  pings: "calls",
  "ping-req": "help!",
  ping: "Awake?",
  ack: "Yes!",
  Ping: "Call",
  Ack: "Answer",
  frozen: "busy",
  dropped: "crossed off",
  timeout: "wait",
  alive: "awake",
  running: "awake",
  failed: "asleep",
  crashed: "asleep",
  paused: "daydreaming",
  suspected: "asleep?",
  "wrongly failed": "wrong!",
  "Indirect probe": "Ask for help",
  "indirect probe": "ask for help",
  "indirect probes": "calls for help",
  "new suspicions": "new question marks",
  "is out": "asleep",
  "are out": "asleep",
  suspects: "maybes",
  "paid $20 again": "back on the list",
};

/** On a phone, eight members sit around the edge of a 3 × 3 grid. */
const PORTRAIT_OF_EIGHT = {
  n1: { x: 0.5, y: 0 },
  n2: { x: 1, y: 0.06 },
  n3: { x: 1, y: 0.5 },
  n4: { x: 1, y: 0.94 },
  n5: { x: 0.5, y: 1 },
  n6: { x: 0, y: 0.94 },
  n7: { x: 0, y: 0.5 },
  n8: { x: 0, y: 0.06 },
};

function variantFor(members: number) {
  const nodes = groupOf(members);
  const ids = nodes.map(({ id }) => id);
  const layout = circleLayout(ids, { y: 0.47, rx: 0.4, ry: 0.4, offset: 0.5 });
  // A list of names is used only if it covers the whole group.
  const namesFrom = (names: readonly string[]) =>
    members > names.length ? {} : Object.fromEntries(ids.map((id, i) => [id, names[i]!]));
  return {
    nodes,
    layout,
    portrait: members === 8 ? PORTRAIT_OF_EIGHT : layout,
    names: { ...namesFrom(LETTERS), ...namesFrom(PLAYERS) },
    childNames: CHILD_WORDS,
  };
}

export const scenario = lesson({
  id: "swim",
  version: 2,
  ...variantFor(8),
  variant: ({ members }) => variantFor(numberOf(members)),
  links: () => ({ latency: swimLatency }),
  parameters,
  dashboard: ["opinions"],
  childFaces: {
    girl: ["Amy", "Cleo", "Eva", "Gia", "Ivy", "Kim"],
    boy: ["Bo", "Dev", "Finn", "Hal", "Jon", "Lou"],
  },
  lab,
  rules,
  monitors: [strongCompleteness, accuracy, noFalseSuspicion],
  violations: {
    completeness: [
      "A crash was missed (completeness violated)",
      "A sleeping friend stayed on a list!",
    ],
    accuracy: ["Live member kicked out", "A friend who was awake got crossed off!"],
    "no-false-suspicion": ["False suspicion", "A friend who was awake got a question mark!"],
  },
  metrics: [
    firstPings,
    failures,
    misjudged,
    opinions,
    load,
    period,
    beliefs,
    disputeAt("n6"),
    outages,
    ...tables,
  ],
  faults: { ...DEFAULT_FAULTS, loss: 0.3, drift: 0, down: 3 },
  timers: swimTimers,
  renderers: { [MEMBER]: memberRenderer },
  legend: swimLegend,
  presets,
  counterexamples,
});
