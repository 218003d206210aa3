/** Exactly once: a bank, three clients who pay each other, and a choice of how often a payment may be done when messages get lost. */
import type { NodeId } from "../../kernel/behavior.ts";
import type { NodeSpec } from "../../kernel/scenario.ts";
import type { Place } from "../../sdk/view/scenario-view.ts";
import { MILLISECOND, SECOND } from "../../kernel/time.ts";
import { latencies } from "../../judge/service.ts";
import { lesson, uniformMs, USUAL_FAULTS } from "../../protocols/lesson.ts";
import { bankNode } from "../../protocols/exactly-once/bank.ts";
import { payerNode, type PayerConfig } from "../../protocols/exactly-once/client.ts";
import * as promises from "../../protocols/exactly-once/invariants.ts";
import { transferTally } from "../../protocols/exactly-once/meters.ts";
import type { BankConfig, BankDisk } from "../../protocols/exactly-once/state.ts";
import { bankLegend, bankPresenter, payerPresenter } from "../../protocols/exactly-once/view.ts";
import { BANK } from "../../protocols/exactly-once/world.ts";
import { presetsOf } from "../../protocols/presets.ts";
import convictions from "./convictions.json" with { type: "json" };
import { presetTexts } from "./en/presets.ts";
import * as troubles from "./troubles.ts";
import { rules } from "./en/rules.ts";
import { knobs } from "./en/knobs.ts";
import { lab } from "./lab.ts";

const ACCOUNTS = ["alice", "bob", "carol"];

const config: BankConfig = { diskWrite: 120 * MILLISECOND };

const disk: BankDisk = { accounts: { alice: 100, bob: 100, carol: 100 } };

const payer: Omit<PayerConfig, "firstThought"> = {
  bank: "bank",
  accounts: ACCOUNTS,
  thinkLow: 800 * MILLISECOND,
  thinkHigh: 1_600 * MILLISECOND,
  amounts: [5, 10, 15, 20],
  patience: 1_500 * MILLISECOND,
};

const nodes: NodeSpec[] = [
  { id: "bank", kind: BANK, behavior: bankNode, config, disk: { ...disk } },
  ...ACCOUNTS.map((id, i): NodeSpec => {
    const firstThought = (60 + 350 * i) * MILLISECOND;
    return { id, kind: "client", behavior: payerNode, config: { ...payer, firstThought } };
  }),
];

const layout: Readonly<Record<NodeId, Place>> = {
  bank: { x: 0.5, y: 0.74 },
  alice: { x: 0.13, y: 0.38 },
  bob: { x: 0.5, y: 0.14 },
  carol: { x: 0.87, y: 0.38 },
};

const presets = presetsOf(presetTexts, {
  "lose-answer": troubles.answerLost,
  "lose-request": troubles.requestLost,
  "crash-before-answer": troubles.crashBeforeAnswer,
  "crash-in-mid-write": (world) => troubles.crashInMidWrite(world, troubles.writesAtOnce(world)),
  "slow-bank": troubles.slowBank,
  "stalled-request": troubles.requestStalls,
});

export const scenario = lesson({
  id: "exactly-once",
  nodes,
  links: (from, to) =>
    from.kind === "client" && to.kind === "client" ? null : { latency: uniformMs(180, 240) },
  knobs,
  lab,
  rules,
  monitors: [promises.moneyConserved, promises.atMostOnce, promises.atLeastOnce],
  meters: [
    transferTally,
    latencies("latency", [
      { id: "transfer", label: "transfer", counts: (op) => op.f === "transfer" },
    ]),
  ],
  faults: { ...USUAL_FAULTS, stall: true, loss: 0.3, duplication: 0.3 },
  operations: [{ f: "transfer", label: "pay", arguments: ["key", "value"] }],
  object: {
    initially: ACCOUNTS.map((key) => ({
      operation: { f: "balance", key },
      value: disk.accounts![key],
    })),
    asModelled: ({ f, key, value }, from) => ({
      f,
      value: { from, to: key, amount: Number(value) },
    }),
  },
  keys: ACCOUNTS,
  presenters: { [BANK]: bankPresenter, client: payerPresenter },
  layout,
  legend: bankLegend,
  presets,
  pace: 0.4,
  recovery: 6 * SECOND,
  convictions,
});
