/** What servers tell of themselves. For a child, friends build the same tower of blocks, and a captain calls out each block. */
import { drillLogEvents } from "../../../protocols/crash-drill.ts";
import type { LogEvents } from "../../../protocols/notes.ts";
import { formatZxid, type Zxid } from "../history.ts";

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
  ...drillLogEvents,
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
