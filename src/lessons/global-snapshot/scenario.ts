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
import { examples } from "../../protocols/global-snapshot/examples.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, rules } from "../../protocols/global-snapshot/text.ts";
import { presetTexts } from "./text.ts";
import { lab } from "./lab.ts";
import { latestSnapshot, progress, tally } from "../../protocols/global-snapshot/metrics.ts";
import { restore } from "../../protocols/global-snapshot/restore.ts";
import { history } from "../../protocols/global-snapshot/history.ts";
import {
  audits,
  closeUp,
  comparison,
  heist,
  instant,
  labTown,
  markerCount,
  movableCut,
  steps,
  town,
  vault,
} from "../../protocols/global-snapshot/town.ts";
import { cutDiagram } from "../../protocols/global-snapshot/figure.ts";
import { conservation, consistentCut } from "../../protocols/global-snapshot/invariants.ts";
import { bankNode } from "../../protocols/global-snapshot/machine.ts";
import { BANK } from "../../protocols/global-snapshot/state.ts";
import { legend, renderer } from "../../protocols/global-snapshot/view.ts";

const IDS = ["p", "q", "r", "s", "t", "u", "v", "w", "x"];
const FRIENDS = ["Pete", "Quinn", "Tess", "Sam", "Rosa", "Uma", "Vic", "Wes", "Xena"];

/** A wide triangle leaves the most height for the diagram below it. */
const TRIANGLE = { p: { x: 0.12, y: 0.15 }, q: { x: 0.5, y: 0.9 }, r: { x: 0.88, y: 0.15 } };

function banksOf(count: number) {
  const names = IDS.slice(0, count);
  return {
    nodes: nodeGroup(names, { kind: BANK, behavior: bankNode }),
    layout: count === 3 ? TRIANGLE : circleLayout(names, { offset: count === 2 ? -0.5 : 0 }),
  };
}

function linksWith(delay: string) {
  const latency =
    delay === "random" ? uniformMs(200, 700) : ({ type: "fixed", value: numberOf(delay) } as const);
  return () => ({ latency });
}

export const scenario = lesson({
  id: "global-snapshot",
  emblems: { bank: "bank" },
  ...banksOf(3),
  variant: ({ banks, delay = "random" }) => ({
    ...banksOf(numberOf(banks)),
    links: linksWith(delay),
  }),
  links: linksWith("random"),
  parameters,
  rules,
  faults: { ...DEFAULT_FAULTS, stall: true },
  violations: {
    "consistent-cut": ["The recorded cut was inconsistent", "Marbles counted twice!"],
    conservation: ["A total was wrong", "The count was wrong!"],
  },
  monitors: [consistentCut, conservation],
  metrics: [
    latestSnapshot,
    tally,
    progress,
    cutDiagram,
    town,
    closeUp,
    movableCut,
    heist,
    instant,
    steps,
    comparison,
    vault,
    markerCount,
    labTown,
    ...audits,
    history,
    restore,
    ...examples,
  ],
  board: { figure: "cut", side: "below" },
  names: Object.fromEntries(IDS.map((id, i) => [id, `Bank ${"ABCDEFGHI"[i]}`])),
  childNames: {
    ...Object.fromEntries(IDS.map((id, i) => [id, FRIENDS[i]!])),
    coins: "marbles",
    records: "counts",
    recording: "watching",
    "The photos": "The count",
    "Snapshot 1": "The count",
    saved: "counted",
    "in transit": "rolling",
    Recording: "Counting",
    "Consistent cut": "The count",
    "Inconsistent cut": "Mixed-up count",
    snapshot: "count",
    Snapshot: "Round",
    "latest total": "marbles counted",
    "recorded in transit": "caught in a pipe",
    "Count every coin exactly once": "Count every marble once",
    closed: "done",
    recorded: "counted",
    "no\nphoto": "no\ncount",
    photo: "count",
    "record channels": "count the pipes",
    "Record channels": "Count the pipes",
    "FIFO channels": "no passing",
  },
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
  childFaces: {
    girl: ["Quinn", "Rosa", "Tess", "Uma", "Xena"],
    boy: ["Pete", "Sam", "Vic", "Wes"],
  },
  lab,
});
