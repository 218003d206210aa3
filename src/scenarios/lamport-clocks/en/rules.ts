/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import {
  DURABLE_CLOCK,
  MERGE_ON_RECEIVE,
  WAIT_FOR_ALL,
} from "../../../protocols/lamport-clocks/state.ts";

export const rules: readonly Rule[] = [
  {
    id: MERGE_ON_RECEIVE,
    label: "merge on receive",
    eli5: "A process that gets a letter with a higher number than its own goes on from that number. Without it, an answer may bear a lower number than the question.",
    expert:
      "IR2(b): a receipt sets the clock past the message’s stamp. Off: receipts tick like any other event, so an effect may be stamped before its cause. Lists are then ordered against happened-before, and differ: a process that lags behind makes updates that belong before those applied long ago.",
    source: "Lamport 1978, IR2",
    realWorld:
      "BearDrive, 2026: a device never raised its Lamport clock to what it read from others; once behind, each of its edits lost to older ones of its peers, and a sync that had just uploaded a file put the old bytes back (runbear-io/beardrive pull request 214).",
  },
  {
    id: WAIT_FOR_ALL,
    label: "wait for all",
    eli5: "A bead goes on the string only when nobody can still come with an earlier one. Without it, everybody threads what comes as it comes.",
    expert:
      "The first update in the queue is applied when something later has been heard from every process. Off: it is applied at once, and one with a lesser timestamp may still be on its way.",
    source: "Lamport 1978, rule 5; Schneider 1990, stability",
    realWorld:
      "MySQL’s manual (5.1) of servers that replicate in a circle: updates may take place in a different sequence on each, so they must never update the same rows where the order counts. It had no rule like this one.",
  },
  {
    id: DURABLE_CLOCK,
    label: "durable clock",
    eli5: "The number is written down, so that a nap does not make one count from the beginning again.",
    expert:
      "The clock is on disk before anything bears it. Off: after a restart it begins at 0, stamps are used twice, and what others take for the past comes from the future.",
    source: "Lamport 1978, C1, for a process that crashes",
    realWorld:
      "git-bug keeps its Lamport clocks in files and not only in memory (pull request 411, 2020). SlateDB had a clock that could go backwards over a restart, and made the last tick part of its manifest (issue 323, 2024).",
  },
];
