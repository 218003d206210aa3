/**
 * Golden transcripts of the normal case, the lesson's faults, and each rule turned off. Regenerate them with `npx
 * vitest run src/protocols/lease-lock --update`.
 */
import { expect, test } from "vitest";
import { lesson, MILLISECOND, type NodeSpec } from "#sdk";
import { transcriptOf } from "../../sdk/testing/transcript.ts";
import type { HolderConfig } from "./holder-state.ts";
import { holderNode } from "./holder.ts";
import { boundedWait, fencing, noLostUpdate, oneLease, tokensGrow } from "./invariants.ts";
import { lockTally } from "./metrics.ts";
import { serviceNode } from "./service.ts";
import { storageNode } from "./storage.ts";
import { holderRenderer, serviceRenderer, storageRenderer } from "./view.ts";
import { HOLDER, LOCK, STORAGE } from "./selectors.ts";
import { bareParameter, bareRule } from "../../sim/testing/bare.ts";

const holder: HolderConfig = {
  lock: "lock",
  storage: "storage",
  firstTurn: 100 * MILLISECOND,
  pauseLow: 10_000 * MILLISECOND,
  pauseHigh: 10_000 * MILLISECOND,
  askAgain: 500 * MILLISECOND,
  lastStep: 200 * MILLISECOND,
  allowance: 0.1,
};

const nodes: NodeSpec[] = [
  { id: "lock", kind: LOCK, behavior: serviceNode, disk: { lastToken: 32, lease: null } },
  {
    id: "storage",
    kind: STORAGE,
    behavior: storageNode,
    config: { serviceTime: 50 * MILLISECOND },
    disk: { value: 5 },
  },
  ...["alice", "bob"].map((id) => ({ id, kind: HOLDER, behavior: holderNode, config: holder })),
];

/** Every message takes 100 ms. */
const scenario = lesson({
  id: "lock",
  nodes,
  links: (a, b) =>
    (a.kind === HOLDER) === (b.kind === HOLDER)
      ? null
      : { latency: { type: "uniform", low: 100 * MILLISECOND, high: 100 * MILLISECOND } },
  parameters: [
    bareParameter("lease", "2s", "4s"),
    bareParameter("work", "400ms", "1s"),
    bareParameter("workload", "off", "on"),
  ],
  rules: [bareRule("fencing-token"), bareRule("lease-expiry"), bareRule("durable-lease")],
  monitors: [fencing, noLostUpdate, oneLease, tokensGrow, boundedWait],
  metrics: [lockTally],
  renderers: { [LOCK]: serviceRenderer, [STORAGE]: storageRenderer, [HOLDER]: holderRenderer },
  layout: {},
  legend: [],
});

const ALICE = "at 1s fire alice nextTurn";
const BOTH = [ALICE, "at 1.1s fire bob nextTurn"];

/** Alice is paused after her last lease check, and Bob takes his turn in the meantime. */
const PAUSED = [...BOTH, "at 1.9s pause alice", "at 5s resume alice"];

test.each<[string, readonly string[], number]>([
  ["one turn", [ALICE], 4],
  ["two turns one after the other", BOTH, 5],
  ["a holder pauses after its last check", PAUSED, 7],
  ["fencing off a holder pauses after its last check", ["rule fencing-token off", ...PAUSED], 7],
  ["a holder pauses while it works", [...BOTH, "at 1.6s pause alice", "at 5s resume alice"], 7],
  [
    "a waiter pauses while it is granted the lock",
    [...BOTH, "at 1.3s pause bob", "at 6s resume bob"],
    9,
  ],
  ["a holder crashes", [...BOTH, "at 1.6s crash alice"], 6],
  [
    "lease expiry off a holder crashes",
    ["rule lease-expiry off", ...BOTH, "at 1.6s crash alice"],
    6,
  ],
  [
    "lease expiry off and on again",
    ["rule lease-expiry off", ...BOTH, "at 1.6s crash alice", "at 5s rule lease-expiry on"],
    8,
  ],
  ["a write is delayed", [...BOTH, "at 2.1s delay m7 3s"], 7],
  ["a write gets lost", [ALICE, "at 2.1s drop m5"], 5],
  ["an answer gets lost", [ALICE, "at 2.2s drop m6"], 5],
  ["a grant gets lost", [ALICE, "at 1.15s drop m2"], 5],
  ["a release gets lost", [...BOTH, "at 2.31s cut alice>lock", "at 2.5s heal"], 6],
  [
    "the service restarts while the lock is held",
    [...BOTH, "at 1.6s crash lock", "at 1.8s restart lock"],
    6,
  ],
  [
    "durable lease off the service restarts while the lock is held",
    ["rule durable-lease off", ...BOTH, "at 1.6s crash lock", "at 1.8s restart lock"],
    6,
  ],
  ["the storage restarts", [ALICE, "at 1.5s crash storage", "at 1.9s restart storage"], 6],
  ["the holder’s clock is slow", ["at 0s drift alice 0.2", ...BOTH], 9],
  ["the service’s clock is set back", [...BOTH, "at 1.6s crash alice", "at 2s clock lock -1s"], 8],
  ["a copy of a write arrives late", [ALICE, "at 2.1s duplicate m5", "at 2.1s delay m6 1s"], 5],
])("%s", async (name, lines, seconds) => {
  await expect(transcriptOf(scenario, lines, seconds)).toMatchFileSnapshot(
    `./golden/${name.replaceAll("’", "").replaceAll(" ", "-")}.golden.txt`,
  );
});
