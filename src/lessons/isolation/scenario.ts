/** A database with either two doctors or a tester that runs every interleaving of two transactions. */
import {
  lesson,
  definePresets,
  afterMs,
  MILLISECOND,
  numberOf,
  uniformMs,
  DEFAULT_FAULTS,
  workloadParameter,
  type Choices,
  type NodeSpec,
  type World,
} from "#sdk";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { examples, levels, nights, tallies } from "../../protocols/isolation/charts.ts";
import { database } from "../../protocols/isolation/database.ts";
import { doctor } from "../../protocols/isolation/doctor.ts";
import { parameters, rules } from "../../protocols/isolation/text.ts";
import { presetTexts } from "./text.ts";
import { lab } from "./lab.ts";
import type { Rollback } from "../../protocols/isolation/messages.ts";
import { anomalies, orders } from "../../protocols/isolation/metrics.ts";
import { monitors } from "../../protocols/isolation/invariants.ts";
import { DOCTORS } from "../../protocols/isolation/settings.ts";
import { tester } from "../../protocols/isolation/tester.ts";
import { legend, renderers } from "../../protocols/isolation/view.ts";
import {
  hallway,
  labWard,
  locks,
  plainWard,
  precedence,
  schedule,
  audit,
  ward,
} from "../../protocols/isolation/ward.ts";

const STORE: NodeSpec = { id: "db", kind: "database", behavior: database };

const doctors = DOCTORS.map((id): NodeSpec => {
  const message: Rollback = { type: "Rollback", by: id };
  return { id, kind: "client", behavior: doctor, closes: { to: "db", message } };
});

function variantOf({ clients, delay = "100ms" }: Choices) {
  const isTested = clients !== "doctors";
  const test: NodeSpec = { id: "tester", kind: "tester", behavior: tester, config: clients };
  const mean = numberOf(delay) / MILLISECOND;
  const spread = Math.round(mean / 5);
  const latency = isTested ? uniformMs(8, 8) : uniformMs(mean - spread, mean + spread);
  const wide = { ann: { x: 0.1, y: 0.6 }, bob: { x: 0.9, y: 0.6 } };
  const narrow = { ann: { x: 0.9, y: 0.1 }, bob: { x: 0.9, y: 0.9 } };
  return {
    nodes: [STORE, ...(isTested ? [test] : doctors)],
    links: (from: NodeSpec, to: NodeSpec) => (from.kind === to.kind ? null : { latency }),
    layout: { db: { x: 0.5, y: 0.4 }, ...(isTested ? { tester: wide.ann } : wide) },
    portrait: { db: { x: 0.1, y: 0.5 }, ...(isTested ? { tester: narrow.ann } : narrow) },
    board: { figure: isTested ? "orders" : "schedule", side: "below" as const },
  };
}

const TASKS = ["sign-off", "sign-on", "admit", "count", "icu-list", "icu-admit", "icu-discharge"];

const withDoctors = (lines: (world: World) => readonly string[]) => (world: World) =>
  world.settings.parameters["clients"] === "doctors" ? lines(world) : [];
const both = (task: string) => withDoctors(() => DOCTORS.map((id) => `client ${id} ${task}`));

/** Times Ann's insert to commit between Bob's two scans, after any earlier row is deleted. */
const phantom = withDoctors((world) => {
  const delay = numberOf(world.settings.parameters["delay"]) / MILLISECOND;
  return [
    "set workload off",
    "client ann icu-discharge",
    afterMs(world, 2_500, "client ann icu-admit"),
    afterMs(world, 2_500 + Math.round(3 * delay), "client bob icu-list"),
  ];
});

export const scenario = lesson({
  id: "isolation",
  emblems: { database: "hospital" },
  version: 3,
  ...variantOf({ clients: "doctors" }),
  variant: variantOf,
  parameters: [...parameters, workloadParameter],
  validateSettings: ({ parameters: { clients, data } }) =>
    clients !== "doctors" && data !== "rows"
      ? "The tester needs transactions, so set the data model to rows"
      : null,
  rules,
  violations: {
    "read-committed": ["Uncommitted data was used", "Someone trusted a pencil line!"],
    "repeatable-read": ["One transaction disturbed another", "The list got mixed up!"],
    "snapshot-isolation": ["Snapshot isolation was violated", "The list didn’t hold still!"],
    serializable: ["Taking turns couldn’t give this result", "That wasn’t like taking turns!"],
    "somebody-on-call": ["No one was left on call", "Waffles was left alone!"],
  },
  monitors,
  metrics: [
    anomalies,
    orders,
    schedule,
    ward,
    plainWard,
    hallway,
    labWard,
    precedence,
    locks,
    audit,
    levels,
    nights,
    ...tallies,
    ...examples,
  ],
  operations: TASKS.map((f) => ({
    f,
    label: f.replace("icu", "ICU").replace("-", " "),
    arguments: [],
  })),
  presets: definePresets(presetTexts, {
    admit: both("admit"),
    "sign-off": both("sign-off"),
    phantom,
  }),
  faults: { ...DEFAULT_FAULTS, stall: true },
  names: { ann: "Ann", bob: "Bob", db: "Database", tester: "Tester" },
  childNames: {
    db: "Fridge",
    patients: "treats",
    "sign on": "come home",
    "sign off": "go out",
    "sign\non": "come\nhome",
    "sign\noff": "go\nout",
    on: "home",
    // A photo has no room for “Ann: home.”
    ": on": ": in",
    off: "out",
    admit: "give a treat",
    commit: "ink",
    abort: "erase",
    "roll back": "erase",
    "roll\nback": "erase",
    write: "pencil",
    Saved: "Inked",
    "Both wrote\nthis row": "This line\nchanged!",
    "Each read the\nother’s row": "Counting on\neach other!",
    aborts: "stops",
    anomalies: "mix-ups",
    Schedule: "Steps",
    rows: "list",
    snapshot: "photo",
    "emblem hospital": "clipboard",
    dinners: "on the list",
    "on call": "at home",
    // Only the lab shows a child the ICU's table.
    "in the ICU": "visiting",
    "check the ICU": "see who’s visiting",
    "move Lee in": "invite Lee",
    "move Lee out": "wave to Lee",
    insert: "add",
    delete: "remove",
    "No doctor on call!": "No one is home!",
    "not final": "pencil",
    saved: "inked",
    committed: "inked",
    aborted: "erased",
    "Precedence graph": "Who’s counting on whom?",
    "a cycle": "a circle",
    "no cycle": "no circle",
    "lost update": "missing treat",
    "dirty read": "only pencil",
    "write skew": "dog alone",
    "Isolation level": "List rule",
    Serializable: "One more check",
    Snapshot: "Photos",
    "Repeatable read": "Check old lines",
    "Read committed": "Only ink",
    "Read uncommitted": "Pencil counts",
  },
  renderers,
  legend,
  counterexamples,
  lab,
});
