/** Three clients pay each other through a bank, over links that can lose messages. */
import {
  latencies,
  lesson,
  MILLISECOND,
  definePresets,
  SECOND,
  uniformMs,
  DEFAULT_FAULTS,
  type NodeId,
  type NodeSpec,
  type Position,
} from "#sdk";
import { bankNode } from "../../protocols/exactly-once/bank.ts";
import { payerNode, type PayerConfig } from "../../protocols/exactly-once/client.ts";
import * as invariants from "../../protocols/exactly-once/invariants.ts";
import { transferTally } from "../../protocols/exactly-once/metrics.ts";
import { progress } from "../../protocols/exactly-once/progress.ts";
import type { BankConfig, BankDisk } from "../../protocols/exactly-once/state.ts";
import { dilemma, street, whatIfs } from "../../protocols/exactly-once/street.ts";
import { bankRenderer, payerRenderer } from "../../protocols/exactly-once/view.ts";
import { BANK } from "../../protocols/exactly-once/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, presetTexts, rules } from "./text.ts";
import * as faultPresets from "./presets.ts";
import { overlap, payday } from "./illustrations.ts";
import { lab } from "./lab.ts";

const ACCOUNTS = ["alice", "bob", "carol"];

const config: BankConfig = { diskWrite: 120 * MILLISECOND };

const disk: BankDisk = { accounts: { alice: 100, bob: 100, carol: 100 } };

const payer: Omit<PayerConfig, "firstRequest"> = {
  bank: "bank",
  accounts: ACCOUNTS,
  thinkLow: 800 * MILLISECOND,
  thinkHigh: 1_600 * MILLISECOND,
  amounts: [5, 10, 15, 20],
  timeout: 1_500 * MILLISECOND,
};

const nodes: NodeSpec[] = [
  { id: "bank", kind: BANK, behavior: bankNode, config, disk: { ...disk } },
  ...ACCOUNTS.map((id, i): NodeSpec => {
    const firstThinkTime = (60 + 350 * i) * MILLISECOND;
    return {
      id,
      kind: "client",
      behavior: payerNode,
      config: { ...payer, firstRequest: firstThinkTime },
    };
  }),
];

const layout: Readonly<Record<NodeId, Position>> = {
  bank: { x: 0.52, y: 0.48 },
  alice: { x: 0.12, y: 0.2 },
  bob: { x: 0.12, y: 0.78 },
  carol: { x: 0.9, y: 0.48 },
};

const portrait: Readonly<Record<NodeId, Position>> = {
  bank: { x: 0.8, y: 0.5 },
  alice: { x: 0.14, y: 0.12 },
  bob: { x: 0.14, y: 0.5 },
  carol: { x: 0.14, y: 0.88 },
};

const presets = definePresets(presetTexts, {
  "lose-answer": faultPresets.responseLost,
  "lose-request": faultPresets.requestLost,
  "crash-before-answer": faultPresets.crashBeforeAnswer,
  "crash-in-mid-write": (world) =>
    faultPresets.crashInMidWrite(world, faultPresets.usesOneTransaction(world)),
  "slow-bank": faultPresets.slowBank,
  "stalled-request": faultPresets.requestStalls,
});

export const scenario = lesson({
  id: "exactly-once",
  emblems: { bank: "bank" },
  version: 2,
  nodes,
  links: (from, to) =>
    from.kind === "client" && to.kind === "client" ? null : { latency: uniformMs(180, 240) },
  parameters,
  lab,
  rules,
  monitors: [invariants.moneyConserved, invariants.atMostOnce, invariants.atLeastOnce, progress],
  metrics: [
    transferTally,
    latencies("latency", [
      { id: "transfer", label: "transfer", counts: (op) => op.f === "transfer" },
    ]),
    dilemma,
    overlap,
    payday,
    ...whatIfs,
    street("everyone", ACCOUNTS),
    street("both-pay", ["alice", "bob"]),
    street("alice-pays", ["alice"]),
    street("bob-pays", ["bob"]),
    street("patience", ["bob"], { isTimeline: true }),
    street("writes", ["bob"], { showsWrites: true }),
    street("free-play", ACCOUNTS, { isLab: true }),
  ],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0.3, duplication: 0.3 },
  operations: [{ f: "transfer", label: "pay", arguments: ["key", "value"] }],
  object: {
    initially: ACCOUNTS.map((key) => ({
      operation: { f: "balance", key },
      value: disk.accounts![key],
    })),
    asModeled: ({ f, key, value }, from) => ({
      f,
      value: { from, to: key, amount: Number(value) },
    }),
  },
  keys: ACCOUNTS,
  renderers: { [BANK]: bankRenderer, client: payerRenderer },
  layout,
  portrait,
  names: { alice: "Alice", bob: "Bob", carol: "Carol", bank: "Bank" },
  childNames: {
    bank: "Owl",
    ID: "Note",
    IDs: "notes",
    "Did the payment go through?": "Did the coins move?",
    "Retries with IDs": "Notes with numbers",
    "Retrying after a timeout": "Asking again",
    "All in one write": "One stamp",
    "Two writes": "One at a time",
    "Three writes": "One at a time",
    "Ooh, a tip!": "Ooh, extra!",
    retries: "extra notes",
    duplicates: "paid twice",
    Guarantee: "Note rule",
    "Effectively once": "Numbered notes",
    "At least once": "Keep trying",
    "At most once": "Just one try",
  },
  legend: [],
  presets,
  pace: 0.4,
  recovery: 6 * SECOND,
  violations: {
    conserved: ["The coins didn’t add up", "The coins didn’t add up!"],
    "at-most-once": ["A payment ran more than once", "Someone paid too much!"],
    "at-least-once": ["A payment never went through", "Someone never got their coins!"],
  },
  counterexamples,
});
