/** The text that this lesson shows to learners. */
import { workloadParameter, integerRange, type Parameter, type Rule } from "#sdk";
import { serversParameter } from "../../protocols/raft/lesson.ts";

export const rules: readonly Rule[] = [
  {
    id: "commit-before-next-change",
    label: "commit before the next change",
    eli5: "Finish one team change before starting another. Two small changes add up to a big one, and that can split the team in two.",
    expert:
      "A leader doesn’t append a configuration while the latest one in its log is uncommitted. Without this rule, servers can be two changes apart, and their majorities can be disjoint.",
    source: "Ongaro 2014 §4.1",
    realWorld:
      "HashiCorp’s and etcd’s libraries hold back a second change for this reason. Valkey’s Raft-based cluster, still in development, allowed several joins in flight, and its developers showed that this could lose committed entries (issue 3926, 2026).",
  },
  {
    id: "noop-before-change",
    label: "no-op before a change",
    eli5: "A new captain has to get one line settled before changing the team. Otherwise, two captains could change it in different ways.",
    expert:
      "A leader doesn’t append a configuration until it has committed an entry in its own term. Without this rule, two successive leaders can each change the same configuration, and the results can have disjoint majorities.",
    source: "Ongaro, raft-dev, July 10, 2015",
    realWorld:
      "Ongaro announced this single-server membership bug in July 2015, a year after his dissertation. HashiCorp’s library cites the post in its source, and Copycat fixed the bug that October (atomix/copycat issue 23).",
  },
  {
    id: "joint-consensus",
    label: "joint consensus",
    eli5: "When lots of names change together, both teams have to agree for a while. Otherwise, the old team and the new team could each pick a captain.",
    expert:
      "An arbitrary change goes through a configuration that requires a majority of the old voters and a majority of the new ones. Without this rule, servers switch directly at different times, so two disjoint majorities can make decisions.",
    source: "Raft §6, Figures 10 and 11; Ongaro 2014 §4.3",
    realWorld:
      "Before version 3.5, changing ZooKeeper’s membership meant editing files and restarting servers. Its documentation says that this “has caused data loss and inconsistency in production.”",
  },
];

export const parameters: readonly Parameter[] = [
  {
    id: "method",
    label: "Change method",
    help: "Whether a change adds or removes a single server, or uses joint consensus to change any number.",
    values: [
      { value: "single", label: "One at a time" },
      { value: "joint", label: "Joint consensus" },
    ],
  },
  workloadParameter,
  {
    ...serversParameter("The number of servers, including spares.", 5, 7),
    excludeFromSearch: true,
  },
  {
    id: "voters",
    range: integerRange(1, 9),
    label: "Initial voters",
    help: "The number of voters when the logs start out empty. The remaining servers are spares.",
    atStart: true,
    values: [
      { value: "3", label: "3" },
      { value: "4", label: "4" },
    ],
  },
  {
    id: "start",
    label: "Initial logs",
    help: "Whether the logs start out empty or in the state that leads to the 2015 bug.",
    atStart: true,
    values: [
      { value: "empty", label: "Empty" },
      {
        value: "half-told",
        label: "Partly replicated change",
        help: "There are four voters. n1 added n5 in term 1, but only those two have the change.",
      },
    ],
  },
];

/** The text of each preset’s button, by ID. */
export const presetTexts = {
  grow: {
    label: "Grow to five servers",
    key: "N",
    help: "The administrator adds the spare servers one at a time.",
  },
  "replace-all": {
    label: "Replace several servers",
    key: "J",
    help: "Uses joint consensus to switch to the last three servers in a single change.",
  },
  "remove-leader": {
    label: "Remove the leader",
    key: "R",
    help: "The administrator removes the leader, which commits its own removal and then steps down.",
  },
  "bug-2015": {
    label: "The 2015 membership bug",
    key: "U",
    help: "Starts a run in which two successive leaders change the same configuration. The rule that fixes this bug is off.",
  },
};
