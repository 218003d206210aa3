/** The text that this lesson shows to learners. */
import { workloadParameter, integerRange, type Parameter, type Rule } from "#sdk";
import { serversParameter } from "../../protocols/raft/lesson.ts";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: "commit-before-next-change",
    label: "commit before the next change",
    eli5: "The next change of the crew waits until the last one is agreed. Without it two small changes make one big one, and two groups may each think they are more than half.",
    expert:
      "A leader appends no configuration while the latest in its log is uncommitted. Off: servers may be two changes apart, and majorities two changes apart may be disjoint.",
    source: "Ongaro 2014 §4.1",
    realWorld:
      "HashiCorp’s and etcd’s libraries hold a second change back for this reason. Valkey’s cluster on Raft, still in the making, let several joins be in flight, and its developers showed how committed entries could then be lost (issue 3926, 2026).",
  },
  {
    id: "noop-before-change",
    label: "an own entry before a change",
    eli5: "A new captain first has a page of its own agreed, and only then changes the crew. Without it two captains may change the same crew side by side.",
    expert:
      "A leader appends no configuration before it has committed an entry of its own term. Off: a leader and its predecessor may each append a successor of the same configuration, and majorities of the two may be disjoint.",
    source: "Ongaro, raft-dev, 10 July 2015",
    realWorld:
      "The single-server membership bug: Ongaro announced it in July 2015, a year after his dissertation. HashiCorp’s library cites the post in its source; Copycat mended its leaders that October (atomix/copycat issue 23).",
  },
  {
    id: "joint-consensus",
    label: "joint consensus",
    eli5: "When many names change at once, there is a time when both crews must agree. Without it the old crew and the new one may each choose a captain.",
    expert:
      "An arbitrary change goes through a configuration that needs a majority of the old and one of the new voters. Off: servers switch directly, at different times, and two disjoint majorities may decide.",
    source: "Raft §6, Figures 10 and 11; Ongaro 2014 §4.3",
    realWorld:
      "Before 3.5 ZooKeeper’s members were changed by restarting servers with edited files, which “has caused data loss and inconsistency in production” (its documentation on dynamic reconfiguration).",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "method",
    label: "Membership changes",
    help: "How members change: one server at a time, or any number at once by joint consensus.",
    values: [
      { value: "single", label: "One at a time" },
      { value: "joint", label: "Joint consensus" },
    ],
  },
  workloadParameter,
  {
    ...serversParameter("How many servers there are, including the spares.", 5, 7),
    excludeFromSearch: true,
  },
  {
    id: "voters",
    range: integerRange(1, 9),
    label: "Initial voters",
    help: "How many of the servers form the cluster at first, when the logs are empty; the others are spare.",
    atStart: true,
    values: [
      { value: "3", label: "3" },
      { value: "4", label: "4" },
    ],
  },
  {
    id: "start",
    label: "Initial logs",
    help: "Whether the servers start with empty logs, or where the bug of 2015 begins.",
    atStart: true,
    values: [
      { value: "empty", label: "Empty" },
      {
        value: "half-told",
        label: "Partly replicated change",
        help: "Of four voters n1 led term 1 and took in n5. Only these two know of that.",
      },
    ],
  },
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  grow: {
    label: "Grow to five servers",
    key: "N",
    help: "The administrator adds the spare servers, one after the other.",
  },
  "replace-all": {
    label: "Replace several servers",
    key: "J",
    help: "By joint consensus the cluster goes over to n3, n4 and n5 in one change.",
  },
  "remove-leader": {
    label: "Remove the leader",
    key: "R",
    help: "The administrator removes the server that leads: it manages its own removal and steps down.",
  },
  "bug-2015": {
    label: "The 2015 membership bug",
    key: "U",
    help: "Opens a run in which two leaders in succession change the same configuration, with the rule off that the bug made necessary.",
  },
};
