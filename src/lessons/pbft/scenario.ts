/** PBFT: four or more replicas keep one register, and the user picks which of them lie. */
import {
  assuming,
  dataOperations,
  nodeGroup,
  circleLayout,
  lesson,
  linearizable,
  definePresets,
  uniformMs,
  DEFAULT_FAULTS,
  type Choices,
  type LessonVariant,
} from "#sdk";
import { client, KEY } from "../../protocols/pbft/client.ts";
import { envelopes, evidence, ledger, piles, replies } from "../../protocols/pbft/close-ups.ts";
import { labBanks, pattern, towns } from "../../protocols/pbft/banks.ts";
import { audit, desks } from "../../protocols/pbft/desk.ts";
import { inbox } from "../../protocols/pbft/inbox.ts";
import { timedBanks, turns, waits } from "../../protocols/pbft/costs.ts";
import { forgery, orders } from "../../protocols/pbft/forgery.ts";
import { health } from "../../protocols/pbft/health.ts";
import { phases } from "../../protocols/pbft/figures.ts";
import {
  agreement,
  assumptionsFor,
  oneCertificate,
  validity,
} from "../../protocols/pbft/invariants.ts";
import { handover, overlap, signatures } from "../../protocols/pbft/overlap.ts";
import { progress } from "../../protocols/pbft/progress.ts";
import { replica } from "../../protocols/pbft/replica.ts";
import { faultsOf, REPLICA } from "../../protocols/pbft/state.ts";
import { throughput } from "../../protocols/pbft/throughput.ts";
import { transfer } from "../../protocols/pbft/transfer.ts";
import { topics, byzantineBehaviors } from "../../protocols/pbft/byzantine-behaviors.ts";
import { renderers } from "../../protocols/pbft/view.ts";
import { valuesPresent } from "../../protocols/pbft/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, presetTexts, rules } from "./text.ts";
import { lab } from "./lab.ts";

const PEOPLE =
  "Alice Bob Carol Dave Erin Frank Grace Henry Iris Jack Kate Leo Maya Nick Olga Paul Quinn Rosa Sam Tina".split(
    " ",
  );
const ANIMALS = "Owl Fox Bear Duck Frog Cat Goat Mole Pig Seal Toad Wolf Yak".split(" ");

function variant(choices: Choices) {
  const replicas = Array.from({ length: Number(choices["replicas"]) }, (_, i) => `r${i}`);
  const clients = Array.from({ length: Number(choices["clients"]) }, (_, i) => `c${i + 1}`);
  const group = { replicas };
  const perSide = Math.ceil(clients.length / 2);
  const clientPositions = clients.map((id, i) => {
    const y = 0.08 + (0.76 * (Math.floor(i / 2) + 0.5)) / perSide;
    return [id, { x: i % 2 === 0 ? 0.07 : 0.93, y }] as const;
  });
  return {
    nodes: [
      ...nodeGroup(replicas, { kind: REPLICA, behavior: replica }),
      ...nodeGroup(clients, { kind: "client", behavior: client }),
    ],
    layout: {
      ...circleLayout(replicas, { rx: 0.27, ry: 0.34, offset: -0.5 }),
      ...Object.fromEntries(clientPositions),
    },
    monitors: [
      agreement(group),
      oneCertificate(group),
      validity(group),
      assuming(
        linearizable({ invariant: () => "pbft", present: valuesPresent }),
        ...assumptionsFor(group),
      ),
      progress(group, clients.length),
    ],
    faults: { ...DEFAULT_FAULTS, traitors: faultsOf(group) },
  } satisfies LessonVariant;
}

export const scenario = lesson({
  id: "pbft",
  version: 3,
  ...variant({ replicas: "4", clients: "2" }),
  variant,
  links: (from, to) =>
    from.kind === REPLICA || to.kind === REPLICA
      ? { latency: uniformMs(60, 110), order: "fifo" }
      : null,
  parameters,
  rules,
  violations: {
    agreement: ["Honest logs diverged", "The lists didn’t match!"],
    "one-certificate": [
      "Two certificates conflicted in one view",
      "Two wishes got a ticket for one line!",
    ],
    validity: ["A forged request ran", "A fake wish got inked!"],
    linearizable: ["A client accepted a wrong answer", "Someone got a wrong answer!"],
  },
  metrics: [
    phases,
    throughput,
    health,
    ...towns,
    ...desks,
    audit,
    inbox,
    timedBanks,
    transfer,
    labBanks,
    replies,
    forgery,
    piles,
    orders,
    ledger,
    overlap,
    signatures,
    handover,
    envelopes,
    evidence,
    pattern,
    waits,
    turns,
  ],
  dashboard: ["phases", "throughput"],
  byzantineBehaviors,
  topics,
  operations: dataOperations,
  keys: [KEY],
  timers: ["viewTimeout", "status", "stall", "thinkTime", "retransmit"],
  renderers,
  names: Object.fromEntries([
    ...ANIMALS.map((_, i) => [`r${i}`, String.fromCodePoint(65 + i)]),
    ...PEOPLE.map((name, i) => [`c${i + 1}`, name]),
  ]),
  childNames: {
    ...Object.fromEntries(ANIMALS.map((name, i) => [`r${i}`, name])),
    c1: "Mia",
    c2: "Ben",
    "Ship to": "I pick",
    "Sequence number": "Line",
    "pre-prepare": "the wish",
    "Where does the gold go?": "Do the lists match?",
    "The banks ship wherever the primary says": "The animals believe whatever the caller says",
    "The banks vote before they ship the gold": "The animals check with each other first",
    "The backups ask for a new primary": "The animals ask for a new caller",
    "What can the new primary propose as #1?": "Who has a ticket?",
    "What if the primary goes silent?": "What if the caller goes quiet?",
    "Will the backups wait?": "Will the others wait?",
    "view-change": "new caller",
    prepare: "heard",
    votes: "heard",
    certificate: "ticket",
    commit: "ready",
    prepares: "first check",
    commits: "second check",
    executed: "inked",
    Replies: "Answers",
    faulty: "fibber",
    "the reverse": "a fib",
    "matching replies": "matching answers",
    v0: "1st",
    v1: "2nd",
    "its replies": "the answer",
    "Byzantine node": "Fibber",
    "Matching replies": "Matching answers",
    proof: "ticket",
  },
  legend: [],
  presets: definePresets(presetTexts, {
    equivocate: [
      "set workload off",
      "traitor r0 equivocates",
      "at 1s client c1 write x Oslo",
      "at 1s client c2 write x Rome",
    ],
    oral: ["rule signed off", "at 0s traitor r0 forges"],
    stall: ["set workload busy", "latency all 10ms", "at 1s set stall 960"],
  }),
  pace: 0.3,
  lab,
  counterexamples,
});
