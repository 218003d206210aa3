/** The text that this lesson shows to learners. */
import { workloadParameter, integerRange, type Parameter, type Rule } from "#sdk";
import { LONGEST_LOG, WAIT_FOR_BACKUP } from "../../protocols/primary-backup/state.ts";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: WAIT_FOR_BACKUP,
    label: "wait for backup",
    eli5: "Say “done” when a copyist has the line, too. Who says it before and then falls ill takes the line along.",
    expert:
      "The primary acknowledges a write when as many backups have it on disk as the knob says. Off: it acknowledges at once and ships later, whatever the knob says; what has not been shipped when it crashes is lost.",
    source: "Alsberg & Day 1976; Polyzois 1992 (1-safe, 2-safe)",
    realWorld:
      "GitHub, 21 October 2018: 43 seconds without a link, and replicas at the other coast were promoted that lacked the last seconds of writes; putting the two together took 24 hours and 11 minutes. MySQL’s semi-synchronous source stops waiting after 10 seconds unless told otherwise (rpl_semi_sync_source_timeout).",
  },
  {
    id: LONGEST_LOG,
    label: "longest log",
    eli5: "Before somebody gets the pen, compare the books: who has most writes on. Who gives it to the quickest loses lines that another has.",
    expert:
      "Of the servers that have promised the new epoch the operator promotes the one that has followed the newest epoch, and of these the longest log. Off: the first that answers. Semi-synchronous replication promises that some backup has the write, not which.",
    source: "Oki & Liskov 1988, view change",
    realWorld:
      "Viewstamped Replication takes the log of the latest view, and there the longest (Liskov & Cowling 2012 §4.2). Redis Sentinel prefers a replica by its configured priority and looks at the replication offset only among equals.",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "replication",
    label: "Replication",
    help: "When the primary says “done”: how many of its backups must have the write by then.",
    values: [
      {
        value: "semi-synchronous",
        label: "Semi-sync",
        help: "The fastest backup has the write on disk, or as many as you set.",
      },
      {
        value: "asynchronous",
        label: "Async",
        help: "At once. Updates leave in batches, every 0.6 s.",
      },
      {
        value: "synchronous",
        label: "Sync",
        help: "All backups have it. While one is down nothing can be written.",
      },
    ],
  },
  {
    id: "failover",
    label: "Failover",
    help: "What the operator does when the primary has been silent for 1.6 s.",
    values: [
      {
        value: "automatic",
        label: "Automatic",
        help: "It promotes a backup by itself.",
      },
      {
        value: "by-hand",
        label: "Manual",
        help: "It rings the bell and waits until a client calls: “client c1 failover”.",
      },
    ],
  },
  {
    id: "silence",
    label: "If backups are unreachable",
    help: "What the primary does when the backups that it waits for have been silent for 2 s.",
    values: [
      {
        value: "wait",
        label: "Wait",
        help: "It waits as long as it takes, and its clients with it.",
      },
      {
        value: "carry-on",
        label: "Continue alone after 2 s",
        help: "It answers by itself, as if it were asynchronous, until a backup has caught up. Then nothing is promised.",
      },
    ],
  },
  workloadParameter,
  {
    id: "servers",
    label: "Servers",
    help: "How many servers there are: one primary and its backups.",
    values: ["3", "5", "9"].map((value) => ({ value, label: value })),
    range: integerRange(3, 9),
    atStart: true,
    excludeFromSearch: true,
  },
  {
    id: "acks",
    label: "Backups that semi-sync waits for",
    help: "The fewer backups a write waits for, the more servers a failover needs: all but this many, and at least a majority.",
    values: ["1", "2"].map((value) => ({ value, label: value })),
    range: integerRange(1, 8),
    atStart: true,
    excludeFromSearch: true,
  },
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "crash-primary": {
    label: "Crash the primary",
    key: "K",
    help: "The present primary crashes.",
  },
  "crash-after-answer": {
    label: "Crash after acknowledging",
    key: "A",
    help: "c1 writes. The primary crashes when an asynchronous answer is there and the update has not left yet.",
  },
  "backup-down": {
    label: "Crash a backup",
    key: "D",
    help: "One of the backups crashes. Who waits for all of them waits now.",
  },
  "lagging-backup": {
    label: "Lagging backup",
    key: "L",
    help: "The primary's updates reach one of its backups no more. Both are up.",
  },
  "isolate-primary": {
    label: "Isolate the primary",
    key: "I",
    help: "The primary keeps c1 and loses everybody else. It is alive and does not know.",
  },
};
