/** The text that this lesson shows to learners. */
import { workloadParameter, integerRange, type Parameter, type Rule } from "#sdk";
import { LONGEST_LOG, WAIT_FOR_BACKUP } from "../../protocols/primary-backup/state.ts";

export const rules: readonly Rule[] = [
  {
    id: WAIT_FOR_BACKUP,
    label: "wait for backup",
    eli5: "Don’t say “Saved!” until a helper has a copy. Otherwise, the photo can get lost.",
    expert:
      "The primary acknowledges a write only after the required number of backups have it on disk. With this rule off, it acknowledges immediately in every mode, and a failover loses whatever it hasn’t shipped.",
    source: "Alsberg & Day 1976; Polyzois 1992 (1-safe, 2-safe)",
    realWorld:
      "On October 21, 2018, a 43-second partition caused GitHub to promote replicas that lacked the last few seconds of writes. Recovery took 24 hours and 11 minutes. By default, a semi-synchronous MySQL source stops waiting after 10 seconds (rpl_semi_sync_source_timeout).",
  },
  {
    id: LONGEST_LOG,
    label: "longest log",
    eli5: "Give the crown to the helper with the most photos. The fastest helper might have missed one.",
    expert:
      "The operator promotes the sealed server that synced in the newest epoch, breaking ties by log length. With this rule off, it promotes the first backup to reply, which might not be the one that has the write.",
    source: "Oki & Liskov 1988, view change",
    realWorld:
      "Viewstamped Replication picks the longest log from the latest view (Liskov and Cowling 2012, §4.2). Redis Sentinel ranks replicas by their configured priority and uses the replication offset only to break ties.",
  },
];

export const parameters: readonly Parameter[] = [
  {
    id: "replication",
    label: "Replication",
    help: "How many backups must have a write before the primary acknowledges it.",
    values: [
      {
        value: "semi-synchronous",
        label: "Semi-sync",
        help: "The primary waits for one backup, or as many as you choose.",
      },
      {
        value: "asynchronous",
        label: "Async",
        help: "The primary doesn’t wait. It ships updates in batches every 0.6 s.",
      },
      {
        value: "synchronous",
        label: "Sync",
        help: "The primary waits for every backup, so one crash blocks all writes.",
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
        help: "The operator promotes a backup on its own.",
      },
      {
        value: "by-hand",
        label: "Manual",
        help: "The operator raises an alarm and waits for a client to request a failover.",
      },
    ],
  },
  {
    id: "silence",
    label: "If backups are unreachable",
    help: "What the primary does after waiting 2 s for its backups.",
    values: [
      {
        value: "wait",
        label: "Wait",
        help: "The primary and its clients wait indefinitely.",
      },
      {
        value: "carry-on",
        label: "Continue alone after 2 s",
        help: "The primary becomes asynchronous until the backups catch up, so a failover can lose writes.",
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
    help: "How many backups must have a write in Semi-sync mode. A failover can succeed with this many servers missing, as long as a majority replies.",
    values: ["1", "2"].map((value) => ({ value, label: value })),
    range: integerRange(1, 8),
    atStart: true,
    excludeFromSearch: true,
  },
  {
    id: "delay",
    label: "Delay between servers",
    help: "The average time that a message takes from one server to another.",
    values: ["160ms", "20ms", "240ms"].map((value) => ({
      value,
      label: value.replace("ms", " ms"),
    })),
    range: { min: "10ms", max: "240ms" },
    atStart: true,
    excludeFromSearch: true,
  },
  {
    id: "jitter",
    label: "Delay variation",
    help: "Whether each message between servers can be up to 25% faster or slower than the average.",
    values: [
      { value: "on", label: "On" },
      { value: "off", label: "Off" },
    ],
    atStart: true,
    excludeFromSearch: true,
  },
];

/** The text of each preset's button. */
export const presetTexts = {
  "crash-primary": {
    label: "Crash the primary",
    key: "K",
    help: "Crashes the current primary.",
  },
  "crash-after-answer": {
    label: "Crash after acknowledging",
    key: "A",
    help: "c1 writes, and the primary crashes before it ships its next batch.",
  },
  "backup-down": {
    label: "Crash a backup",
    key: "D",
    help: "Crashes one backup, which blocks writes in Sync mode.",
  },
  "lagging-backup": {
    label: "Lagging backup",
    key: "L",
    help: "Drops the primary’s updates to one backup. Both servers keep running.",
  },
  "isolate-primary": {
    label: "Isolate the primary",
    key: "I",
    help: "Partitions the primary and c1 from the other nodes.",
  },
};
