/** The text that this protocol shows to learners. */
import {
  crashExperimentLogEvents,
  crashExperimentParameter,
  workloadParameter,
  integerRange,
  type LogEvents,
  type Parameter,
  type Rule,
} from "#sdk";
import { formatZxid, type Zxid } from "./history.ts";
import { LATEST, NO_GAPS, SYNC } from "./state.ts";

// In the child's story, friends build matching towers, and a captain calls out each block.

export const ZAB = "Junqueira, Reed, and Serafini 2011";
const [DISCOVERY, SYNCHRONIZATION, BROADCAST] = [1, 2, 3].map((n) => `${ZAB}, phase ${n}`) as [
  string,
  string,
  string,
];

/** A transaction's zxid, the value that it gives x, and the zxid that precedes it at this server. */
export type Change = Zxid & { readonly value: number; readonly previous: Zxid };

interface OfLeader {
  readonly epoch: number;
  readonly leader: string;
}

export const logEvents = {
  ...crashExperimentLogEvents,
  promised: (node, { epoch, leader }: OfLeader) => ({
    eli5: `${node} promises to ignore the old captains and lets ${leader} see the tower.`,
    expert: `${node} promises epoch ${epoch} and sends its history to ${leader}.`,
    source: DISCOVERY,
  }),
  discovered: (node, { epoch, source, last }: { epoch: number; source: string; last: Zxid }) => ({
    eli5: `${node} ${source === node ? "keeps the same tower" : `copies ${source}’s tower`}.`,
    expert: `${node} starts epoch ${epoch} from ${source === node ? "its own history" : `${source}’s history`}, which ${last.epoch === 0 ? "is empty" : `ends with ${formatZxid(last)}`}.`,
    source: DISCOVERY,
  }),
  synchronized: (node, { epoch, leader }: OfLeader) => ({
    label: "synchronized",
    eli5: `${node} copies ${leader}’s tower.`,
    expert: `${node} stores ${leader}’s history for epoch ${epoch}.`,
    source: SYNCHRONIZATION,
  }),
  discarded: (node, zxid: Zxid) => ({
    eli5: `${node} takes off a block that the new captain’s tower doesn’t have.`,
    expert: `${node} discards ${formatZxid(zxid)} because it isn’t in the new leader’s history.`,
    source: SYNCHRONIZATION,
  }),
  established: (node, { epoch }: Pick<OfLeader, "epoch">) => ({
    eli5: `${node} is the captain now.`,
    expert: `${node} leads epoch ${epoch} and can start broadcasting.`,
    source: SYNCHRONIZATION,
    weight: "turn",
  }),
  proposed: (node, change: Change) => ({
    eli5: `${node} calls out block ${change.value}.`,
    expert: `${node} computes x = ${change.value} and proposes it as ${formatZxid(change)}.`,
    source: BROADCAST,
  }),
  gap: (node, missed: Omit<Change, "value">) => ({
    eli5: `${node} missed a block, so the next one has nothing to sit on.`,
    expert: `${node} refuses ${formatZxid(missed)} because it missed the previous proposal, and asks to be synchronized.`,
    source: BROADCAST,
  }),
  committed: (node, zxid: Zxid) => ({
    eli5: `${node} knows that most friends have the block and says, “Glue it!”`,
    expert: `${node} commits everything up to ${formatZxid(zxid)}, which a majority has stored.`,
    source: BROADCAST,
  }),
  delivered: (node, change: Change & { position: number }) => ({
    eli5: `${node} glues block ${change.value} in place.`,
    expert: `${node} delivers ${formatZxid(change)}: x = ${change.value}.`,
    weight: "detail",
  }),
} satisfies LogEvents;

export const invariantInfo = {
  primaryOrder: {
    id: "primary-order",
    title: "Primary order",
    eli5: "Blocks get glued in order, with no holes.",
    source: ZAB,
  },
  totalOrder: {
    id: "total-order",
    title: "Total order",
    eli5: "Every tower has the same blocks in the same order.",
    source: ZAB,
  },
  primaryIntegrity: {
    id: "primary-integrity",
    title: "Leaders know every sale: primary integrity",
    eli5: "A new captain keeps every glued block.",
    source: ZAB,
  },
};

type At = Change & { readonly node: string };

export const results = {
  skipped: (node: string, change: Change) => ({
    eli5: `${node} glued down block ${change.value}, but a block before it is missing.`,
    expert: `${node} delivers ${formatZxid(change)} without ${formatZxid({ ...change, counter: change.counter - 1 })}, which it depends on.`,
  }),
  differ: (position: number, first: At, second: At) => ({
    eli5: `${first.node} and ${second.node} glued different blocks into spot ${position} of their towers.`,
    expert: `At position ${position}, ${first.node} delivered ${formatZxid(first)}, but ${second.node} delivers ${formatZxid(second)}.`,
  }),
  missed: (opening: At, delivered: At) => ({
    eli5: `${opening.node} keeps building without block ${delivered.value}, which ${delivered.node} glued down.`,
    expert: `${opening.node} computed ${formatZxid(opening)} without ${formatZxid(delivered)}, which ${delivered.node} delivered.`,
  }),
};

/** Explains a stale or wrong result. `floor` is the highest number that any client had when the request began. */
export const annotations = {
  stale: (client: string, value: number, floor: number) => ({
    eli5: `${client} hears that the tower is up to ${value}, but it’s already up to ${floor}.`,
    expert: `${client} reads x = ${value}, which is stale because a client had already received ${floor}.`,
  }),
  duplicate: (client: string, value: number, floor: number) => ({
    eli5: `${client} gets block ${value}, but that number was already used.`,
    expert: `${client}’s increment returns ${value}, although the counter had already reached ${floor}.`,
  }),
  lost: (client: string, value: number) => ({
    eli5: `${client}’s block ${value} was glued down, but the new captain doesn’t have it.`,
    expert: `${client}’s increment to ${value} was acknowledged, but the new leader’s history doesn’t include it.`,
  }),
  wrong: (client: string, value: number) => ({
    eli5: `${client} gets block ${value}, but the tower has a hole.`,
    expert: `${client}’s increment returns ${value}, which counts a change that the leader never delivered.`,
  }),
};

/** The help text for the inspector's rows. */
export const help = {
  acceptedEpoch:
    "The highest epoch that it has promised. It ignores proposals from earlier epochs.",
  currentEpoch: "The epoch of the last leader that it synchronized with.",
  history: "The transactions that it has stored, committed or not.",
  delivered: "The zxid of the last transaction that it has applied to x.",
  x: "Its copy of the counter, which it uses to answer reads.",
  follows: "The server that it believes is the leader.",
};

/** There is one rule for each phase of Zab. */
export const rules: readonly Rule[] = [
  {
    id: LATEST,
    label: "adopt the latest history",
    eli5: "A new captain builds on the newest tower. Otherwise, glued blocks could get lost.",
    expert:
      "In discovery, the new leader adopts the history with the highest epoch, and then the highest zxid. Without this rule, it keeps its own.",
    source: `${ZAB}, phase 1`,
    realWorld:
      "ZooKeeper enforces this in its election: the leader must have seen the highest zxid among its followers (ZooKeeper Internals).",
  },
  {
    id: SYNC,
    label: "synchronize before broadcast",
    eli5: "The friends copy the captain’s tower before any new block is called. Otherwise, their towers might not match.",
    expert:
      "A majority stores the leader’s history before the leader proposes anything. Without this rule, the leader announces its epoch and starts immediately, and followers keep their own histories.",
    source: `${ZAB}, phase 2`,
    realWorld:
      "ZooKeeper’s followers once acknowledged NEWLEADER before the history was on their disks, so committed transactions could be lost (ZOOKEEPER-3911, 2020; ZOOKEEPER-4646, 2023).",
  },
  {
    id: NO_GAPS,
    label: "refuse gaps",
    eli5: "A friend who missed a block won’t take the next one. Otherwise, the tower would have a hole.",
    expert:
      "A follower stores a proposal only if it has the previous one. Without this rule, it stores and acknowledges any later proposal.",
    source: `${ZAB}, phase 3`,
    realWorld:
      "ZooKeeper relies on TCP for this. In version 3.9.3, a leader could still pass a gap in its log on to followers, and data was lost. The fix rejects such proposals (ZOOKEEPER-4925).",
  },
];

export const parameters: readonly Parameter[] = [
  {
    id: "servers",
    range: integerRange(3, 9),
    label: "Servers",
    help: "The number of servers that replicate the counter. Any majority is a quorum.",
    values: ["3", "5"].map((value) => ({ value, label: value })),
    atStart: true,
  },
  {
    id: "loss",
    range: { min: "0%", max: "30%" },
    label: "Message loss",
    help: "The percentage of messages between servers that are lost when the run starts.",
    values: ["0%", "20%"].map((value) => ({ value, label: value })),
    atStart: true,
  },
  crashExperimentParameter,
  workloadParameter,
];
