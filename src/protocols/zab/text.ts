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

// What servers tell of themselves. For a child, friends build the same tower of blocks, and a captain calls out each block.

export const ZAB = "Junqueira, Reed & Serafini 2011";
const [DISCOVERY, SYNCHRONIZATION, BROADCAST] = [1, 2, 3].map((n) => `${ZAB}, phase ${n}`) as [
  string,
  string,
  string,
];

/** A transaction by its zxid, with the value that it gives x and the transaction before it at this server. */
export type Change = Zxid & { readonly value: number; readonly previous: Zxid };

interface OfLeader {
  readonly epoch: number;
  readonly leader: string;
}

export const logEvents = {
  ...crashExperimentLogEvents,
  promised: (node, { epoch, leader }: OfLeader) => ({
    eli5: `${node} promises to ignore the old captains, and shows ${leader} its tower.`,
    expert: `${node} promises epoch ${epoch}, and sends its history to ${leader}.`,
    source: DISCOVERY,
  }),
  discovered: (node, { epoch, source, last }: { epoch: number; source: string; last: Zxid }) => ({
    eli5: `${node} will build on ${source === node ? "its own tower" : `the tower of ${source}`}.`,
    expert: `${node} starts epoch ${epoch} from ${source === node ? "its own history" : `the history of ${source}`}, which ${last.epoch === 0 ? "is empty" : `ends with ${formatZxid(last)}`}.`,
    source: DISCOVERY,
  }),
  synchronised: (node, { epoch, leader }: OfLeader) => ({
    eli5: `${node} copies the tower of ${leader}.`,
    expert: `${node} stores the history of ${leader}, the leader of epoch ${epoch}.`,
    source: SYNCHRONIZATION,
  }),
  discarded: (node, zxid: Zxid) => ({
    eli5: `${node} takes off a block that the new captain’s tower does not have.`,
    expert: `${node} discards ${formatZxid(zxid)}: it is not in the new leader’s history.`,
    source: SYNCHRONIZATION,
  }),
  established: (node, { epoch }: Pick<OfLeader, "epoch">) => ({
    eli5: `${node} is the captain now.`,
    expert: `${node} leads epoch ${epoch}, and may broadcast.`,
    source: SYNCHRONIZATION,
    weight: "turn",
  }),
  proposed: (node, change: Change) => ({
    eli5: `${node} calls out block ${change.value}.`,
    expert: `${node} computes x = ${change.value}, and proposes it as ${formatZxid(change)}.`,
    source: BROADCAST,
  }),
  gap: (node, missed: Omit<Change, "value">) => ({
    eli5: `${node} has missed a block, and cannot put the next one on thin air.`,
    expert: `${node} does not store ${formatZxid(missed)}, because it lacks the proposal before. It asks to be synchronised.`,
    source: BROADCAST,
  }),
  committed: (node, zxid: Zxid) => ({
    eli5: `${node} knows that most friends have the block, and says “glue it”.`,
    expert: `${node} commits all up to ${formatZxid(zxid)}: a majority has stored it.`,
    source: BROADCAST,
  }),
  delivered: (node, change: Change & { position: number }) => ({
    eli5: `${node} glues block ${change.value} in place.`,
    expert: `${node} delivers ${formatZxid(change)}: x = ${change.value}.`,
    weight: "detail",
  }),
} satisfies LogEvents;

// What the promises are called, and what is said when one breaks.

export const invariantInfo = {
  primaryOrder: {
    id: "primary-order",
    title: "Primary order",
    eli5: "A leader’s change is delivered only after all its earlier ones, and never after a change of a later leader.",
    source: ZAB,
  },
  totalOrder: {
    id: "total-order",
    title: "Total order",
    eli5: "All servers deliver the same changes in the same order.",
    source: ZAB,
  },
  primaryIntegrity: {
    id: "primary-integrity",
    title: "Primary integrity",
    eli5: "A new leader builds on every earlier change that any server ever delivers.",
    source: ZAB,
  },
};

type At = Change & { readonly node: string };

export const results = {
  skipped: (node: string, change: Change) => ({
    eli5: `${node} has glued block ${change.value} in place, but a block below it is missing.`,
    expert: `${node} delivers ${formatZxid(change)} without ${formatZxid({ ...change, counter: change.counter - 1 })}, on which it depends.`,
  }),
  differ: (position: number, first: At, second: At) => ({
    eli5: `${first.node} and ${second.node} have glued different blocks into place ${position} of their towers.`,
    expert: `At position ${position}, ${first.node} has delivered ${formatZxid(first)}, but ${second.node} delivers ${formatZxid(second)}.`,
  }),
  missed: (opening: At, delivered: At) => ({
    eli5: `${opening.node} builds on without block ${delivered.value}, which ${delivered.node} has glued in place.`,
    expert: `${opening.node} has computed ${formatZxid(opening)} without ${formatZxid(delivered)}, which ${delivered.node} has delivered.`,
  }),
};

/** What the rows of the inspector are for. */
export const help = {
  acceptedEpoch: "The highest epoch that it has promised. It takes no proposal of an earlier one.",
  currentEpoch: "The epoch of the last leader that it has synchronised with.",
  history: "The transactions that it has stored, committed or not.",
  delivered: "The zxid of the last transaction that it has applied to x.",
  x: "Its copy of the counter. It answers reads from it.",
  follows: "The server that it takes for the leader.",
};

// One rule for each phase of Zab, and what history knows them by.

export const rules: readonly Rule[] = [
  {
    id: LATEST,
    label: "take the latest history",
    eli5: "A new captain builds on the newest tower. Without it, blocks that were glued can be lost.",
    expert:
      "In discovery, the new leader takes the history with the highest epoch, and of those the highest zxid. Off: it keeps its own.",
    source: `${ZAB}, phase 1`,
    realWorld:
      "ZooKeeper keeps it in its election: the leader must have seen the highest zxid among its followers (ZooKeeper Internals).",
  },
  {
    id: SYNC,
    label: "synchronise before broadcast",
    eli5: "The friends copy the captain’s tower before any new block is called. Without it, the same block lands on different towers.",
    expert:
      "A majority stores the leader’s history before the leader proposes anything. Off: the leader only announces its epoch and begins at once; followers keep their own histories.",
    source: `${ZAB}, phase 2`,
    realWorld:
      "ZooKeeper’s followers once acknowledged NEWLEADER before the history was on their disks, so committed transactions could be lost (ZOOKEEPER-3911, 2020; ZOOKEEPER-4646, 2023).",
  },
  {
    id: NO_GAPS,
    label: "no gaps",
    eli5: "A friend who has missed a block does not take the next one. Without it, a block hangs in thin air.",
    expert:
      "A follower stores a proposal only if it has the one before. Off: it stores and acknowledges any later proposal.",
    source: `${ZAB}, phase 3`,
    realWorld:
      "ZooKeeper relies on TCP for it. In version 3.9.3 a leader could still pass a gap in its log on to followers, and data was lost. The fix rejects such proposals (ZOOKEEPER-4925).",
  },
];

// What a learner may set.

export const parameters: readonly Parameter[] = [
  {
    id: "servers",
    range: integerRange(3, 9),
    label: "Servers",
    help: "How many servers keep the counter. A majority of them is a quorum.",
    values: ["3", "5"].map((value) => ({ value, label: value })),
    atStart: true,
  },
  crashExperimentParameter,
  workloadParameter,
];
