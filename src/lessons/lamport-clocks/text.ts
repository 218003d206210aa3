/** The text that this lesson shows to learners. */
import { integerRange, type Parameter, type Rule } from "#sdk";
import {
  DURABLE_CLOCK,
  MERGE_ON_RECEIVE,
  WAIT_FOR_ALL,
} from "../../protocols/lamport-clocks/state.ts";

// What each rule is for, and what history knows it by.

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

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "workload",
    label: "Automatic updates",
    help: "How often processes think of an update by themselves.",
    values: [
      { value: "on", label: "Normal", help: "Each about every four seconds." },
      { value: "busy", label: "Heavy", help: "Each about once a second." },
      { value: "off", label: "Off", help: "Only when you fire a process’s timer." },
    ],
  },
  {
    id: "processes",
    label: "Processes",
    help: "How many processes keep the list.",
    values: ["3", "5", "9"].map((value) => ({ value, label: value })),
    range: integerRange(3, 9),
    atStart: true,
  },
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "at-once": {
    label: "Concurrent updates",
    key: "T",
    help: "Two processes make an update at the same moment; neither knows of the other's.",
  },
  answer: {
    label: "Question and answer",
    key: "A",
    help: "One process makes an update; another makes one as soon as it has seen it.",
  },
  "left-behind": {
    label: "Isolate a process",
    key: "L",
    help: "The link between one process and the others is cut for four seconds while the others go on; then it makes an update.",
  },
  "one-sleeps": {
    label: "Crash a process",
    key: "S",
    help: "One process crashes, and another makes an update: it cannot be applied anywhere.",
  },
  nap: {
    label: "Crash and restart",
    key: "N",
    help: "The process with the highest clock crashes, restarts at once, and makes an update.",
  },
};
