/** The text that this lesson shows to learners. */
import { workloadParameter, integerRange, type Parameter, type Rule } from "#sdk";
import { serversParameter } from "../../protocols/raft/lesson.ts";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: "log-up-to-date-vote",
    label: "up-to-date vote",
    eli5: "Nobody votes for a friend whose notebook lags behind its own. Without it a captain who missed agreed pages tears them out of all the others.",
    expert:
      "A voter refuses a candidate whose log ends earlier than its own: in a lower last term, or in the same at a lower index. Off: a leader may lack committed entries and have them deleted everywhere.",
    source: "Raft §5.4.1",
    realWorld:
      "Kafka’s unclean leader election: until 0.11 (2017) a replica that had missed acknowledged messages could by default become leader, and they were lost (KIP-106). Valkey’s cluster on Raft, still in the making, got this check only when restarts were tested (pull request 3887, 2026).",
  },
  {
    id: "commit-own-term-only",
    label: "commit in the own term only",
    eli5: "A captain counts only copies of its own pages; older ones are agreed along with them. Without it a page that already counted as agreed may be torn out.",
    expert:
      "A leader commits an entry by counting copies only when it is of its own term; earlier entries are committed with it. Off: an old entry on a majority counts as committed and may still be overwritten (Figure 8).",
    source: "Raft §5.4.2, Figure 8",
    realWorld:
      "It is the trap of the paper’s Figure 8; the Raft lab of MIT’s course 6.824 has tests named after it (“Figure 8”).",
  },
  {
    id: "log-matching-check",
    label: "log matching check",
    eli5: "Before a friend copies a page it looks whether the page before is the right one. Without it pages get into wrong places, and notebooks tell different stories.",
    expert:
      "A follower refuses AppendEntries when it holds no entry of prevLogTerm at prevLogIndex. Off: logs that share an entry may differ before it, and servers apply different commands at one index.",
    source: "Raft §5.3",
    realWorld:
      "Kafka’s followers once cut their logs back to the high watermark instead of comparing leader epochs; after quick changes of leader, messages were lost or replicas diverged (KIP-101, 2016; KIP-279, 2018).",
  },
  {
    id: "client-sessions",
    label: "client sessions",
    eli5: "Orders have numbers, and one that was done is not done again. Without it a repeated order is done twice, and may bring back an old value.",
    expert:
      "The state machine keeps each client’s last request number and its answer, and skips what was done. Off: at-least-once execution, which is not linearizable.",
    source: "Raft §8; Ongaro 2014 §6.3",
    realWorld:
      "etcd keeps no client sessions, and jetcd, its Java client, repeated requests that might have succeeded: transactions ran twice, or succeeded after an error (Jepsen, jetcd 0.8.2, 2024).",
  },
  {
    id: "empty-entry",
    label: "empty entry",
    eli5: "A new captain first writes an empty page of its own. Without it the old captain’s last pages are not agreed until somebody asks for something new.",
    expert:
      "A new leader appends an entry without a command (a no-op), and commits the entries of earlier terms along with it. Off: nothing unsafe happens, but they stay uncommitted until a client sends a new request.",
    source: "Raft §8, §5.4.2",
    realWorld:
      "Figure 2 of the paper lacks it, and so does Ongaro’s RaftScope, where it was reported as a bug in 2016 (pull request 15). Canonical’s Raft library, under dqlite, added it with pull request 336 of 2022; DLedger was asked for it in 2023 (issue 305).",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  workloadParameter,
  {
    id: "batch",
    range: integerRange(1, 100),
    label: "Entries per message",
    help: "How many entries of the log travel in one AppendEntries.",
    values: [
      { value: "1", label: "1" },
      { value: "16", label: "16" },
    ],
  },
  {
    id: "snapshots",
    range: integerRange(1, 1_000, "entries"),
    label: "Snapshots",
    help: "After how many applied entries a server takes a snapshot in their place.",
    values: [
      { value: "8", label: "Every 8 entries" },
      { value: "off", label: "Never" },
    ],
  },
  serversParameter("How many servers the cluster has, when it starts empty.", 5, 3),
  {
    id: "start",
    label: "Initial logs",
    help: "Whether the servers start with empty logs or with those of one of the paper's figures.",
    atStart: true,
    values: [
      { value: "empty", label: "Empty" },
      { value: "figure-7", label: "Figure 7", help: "A leader and six followers, (a) to (f)." },
      { value: "figure-8", label: "Figure 8", help: "Between (b) and (c)." },
    ],
  },
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "figure-7": {
    label: "Figure 7",
    key: "7",
    help: "Opens the paper's Figure 7: seven servers with the logs of a leader and of followers (a) to (f), and the leader is elected.",
  },
  "figure-8": {
    label: "Figure 8",
    key: "8",
    help: "Opens the paper's Figure 8 with its rule switched off: an old entry stands on a majority, counts as committed, and is overwritten.",
  },
  "crash-leader": {
    label: "Crash the leader",
    key: "L",
    help: "The leader crashes with whatever it had not replicated, and comes back after five seconds.",
  },
  "lagging-follower": {
    label: "Lagging follower",
    key: "Z",
    help: "A follower sleeps for fifteen seconds. When it wakes, the entries that it misses are in a snapshot.",
  },
  "divergent-logs": {
    label: "Diverging logs",
    key: "D",
    help: "The leader is cut off with client c1 and appends what it cannot commit, while the others elect another. Healed after six seconds.",
  },
};
