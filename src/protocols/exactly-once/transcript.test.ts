/**
 * Golden transcripts of each mode with a lost request and a lost response, and of each rule turned off. To update
 * them, run `npx vitest run src/protocols/exactly-once --update`.
 */
import { expect, test } from "vitest";
import { lesson, MILLISECOND, workloadParameter, type NodeSpec } from "#sdk";
import { transcriptOf } from "../../sdk/testing/transcript.ts";
import { bankNode } from "./bank.ts";
import { payerNode, type PayerConfig } from "./client.ts";
import { atLeastOnce, atMostOnce, moneyConserved } from "./invariants.ts";
import { bankRenderer, payerRenderer } from "./view.ts";
import { bareParameter, bareRule } from "../../sim/testing/bare.ts";

const accounts = ["alice", "bob"];

const payer: PayerConfig = {
  bank: "bank",
  accounts,
  firstRequest: 60 * MILLISECOND,
  thinkLow: 10_000 * MILLISECOND,
  thinkHigh: 10_000 * MILLISECOND,
  amounts: [10],
  timeout: 1_500 * MILLISECOND,
};

const nodes: NodeSpec[] = [
  {
    id: "bank",
    kind: "bank",
    behavior: bankNode,
    config: { diskWrite: 100 * MILLISECOND },
    disk: { accounts: { alice: 100, bob: 100 } },
  },
  ...accounts.map((id) => ({ id, kind: "client", behavior: payerNode, config: payer })),
];

/** Every message takes 200 ms. */
const scenario = lesson({
  id: "bank",
  nodes,
  links: (a, b) =>
    a.kind === b.kind
      ? null
      : { latency: { type: "uniform", low: 200 * MILLISECOND, high: 200 * MILLISECOND } },
  parameters: [
    bareParameter("mode", "effectively-once", "at-least-once", "at-most-once"),
    bareParameter("resend", "900ms", "400ms"),
    workloadParameter,
  ],
  rules: [bareRule("dedupe"), bareRule("durable-dedupe"), bareRule("one-transaction")],
  monitors: [moneyConserved, atMostOnce, atLeastOnce],
  operations: [{ f: "transfer", label: "pay", arguments: ["key", "value"] }],
  keys: accounts,
  renderers: { bank: bankRenderer, client: payerRenderer },
  layout: {},
  legend: [],
});

const PAYS = "at 1s client alice transfer bob 60";
const REQUEST_LOST = ["at 0.9s cut alice>bank", PAYS, "at 1.5s heal"];
const ANSWER_LOST = [PAYS, "at 1s cut bank>alice", "at 1.8s heal"];

test.each<[string, readonly string[]]>([
  ["nothing is lost", [PAYS]],
  ["at most once, the request is lost", ["set mode at-most-once", ...REQUEST_LOST]],
  ["at most once, the answer is lost", ["set mode at-most-once", ...ANSWER_LOST]],
  [
    "at most once, the network duplicates the request",
    ["set mode at-most-once", PAYS, "at 1.1s duplicate m1"],
  ],
  [
    "at most once, a request takes effect after its timeout",
    ["set mode at-most-once", PAYS, "at 1.1s delay m1 2s"],
  ],
  ["at least once, the request is lost", ["set mode at-least-once", ...REQUEST_LOST]],
  [
    "at least once, the answer is lost and the copy is refused",
    ["set mode at-least-once", ...ANSWER_LOST],
  ],
  ["effectively once, the answer is lost", ANSWER_LOST],
  [
    "effectively once, a refusal is remembered although there is money now",
    [
      "at 1s client alice transfer bob 160",
      "at 1.05s cut bank>alice",
      "at 1.4s client bob transfer alice 90",
      "at 1.8s heal",
    ],
  ],
  [
    "effectively once, a late copy of an older request",
    [
      PAYS,
      "at 1.1s duplicate m1",
      "at 1.1s delay m2 1500ms",
      "at 1.8s client alice transfer bob 10",
    ],
  ],
  ["dedupe off", ["rule dedupe off", PAYS, "at 1.1s duplicate m1"]],
  [
    "dedupe off, at most once",
    [
      "rule dedupe off",
      "set mode at-most-once",
      "at 1s client alice transfer bob 20",
      "at 1.1s duplicate m1",
    ],
  ],
  [
    "a crash after the effect",
    [...ANSWER_LOST.slice(0, 2), "at 1.5s crash bank", "at 1.6s restart bank", "at 1.8s heal"],
  ],
  [
    "durable dedupe off, a crash after the effect",
    [
      "rule durable-dedupe off",
      "at 1s client alice transfer bob 20",
      "at 1s cut bank>alice",
      "at 1.5s crash bank",
      "at 1.6s restart bank",
      "at 1.8s heal",
    ],
  ],
  ["a crash in mid write", [PAYS, "at 1.25s crash bank", "at 1.6s restart bank"]],
  [
    "one transaction off, a crash between debit and credit",
    ["rule one-transaction off", PAYS, "at 1.35s crash bank", "at 1.6s restart bank"],
  ],
  [
    "one transaction off, a crash between credit and record",
    [
      "rule one-transaction off",
      "at 1s client alice transfer bob 20",
      "at 1.45s crash bank",
      "at 1.6s restart bank",
    ],
  ],
  [
    "a new mode applies from the next transfer",
    [
      "set mode at-least-once",
      "at 1s client alice transfer bob 20",
      "at 1s cut bank>alice",
      "at 1.1s set mode effectively-once",
      "at 1.8s heal",
    ],
  ],
  ["a wiped disk", [PAYS, "at 2s crash bank", "at 2.2s restart bank wiped"]],
  [
    "an invalid payment is not sent",
    ["at 1s client alice transfer alice 5", "at 1s client alice transfer bob 0.5"],
  ],
])("%s", async (name, lines) => {
  const all = ["set workload off", ...lines];
  await expect(transcriptOf(scenario, all, 5)).toMatchFileSnapshot(
    `./golden/${name.replaceAll(",", "").replaceAll(" ", "-")}.golden.txt`,
  );
});
