/** One rule for each phase of Zab, and what history knows them by. */
import type { Rule } from "../../../kernel/settings.ts";
import { LATEST, NO_GAPS, SYNC } from "../state.ts";
import { ZAB } from "./notes.ts";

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
