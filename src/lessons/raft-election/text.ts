/** The text that this lesson shows to learners. */
import type { Rule } from "#sdk";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: "one-vote-per-term",
    label: "one vote per term",
    eli5: "Everybody may say yes only once in each election. Without it two friends can both win.",
    expert:
      "A server grants at most one vote in a term, so that two candidates cannot both hold a majority. Off: two leaders in one term.",
    source: "Raft §5.2",
    realWorld:
      "Zeebe, 2020: a follower forgot its vote as soon as it heard of a leader and then voted again; two leaders shared a term (camunda/camunda issue 5356).",
  },
  {
    id: "durable-vote",
    label: "durable vote",
    eli5: "Whom you voted for is written down before you say it, so that a nap does not make you vote twice.",
    expert:
      "currentTerm and votedFor reach disk before the reply. Off: a restarted server votes again in the same term.",
    source: "Raft Figure 2, persistent state",
    realWorld:
      "Lamport’s legislators wrote in indelible ink for the same reason (The Part-Time Parliament, 1998). raft-java was found in 2025 to vote for itself without writing that down (issue 57).",
  },
  {
    id: "pre-vote",
    label: "pre-vote",
    eli5: "Before you start an election, ask whether anybody would vote for you. Without it one who was away overthrows a good captain.",
    expert:
      "A server enters a new term only when a majority would vote for it and hears no leader. Off: a rejoining server deposes a healthy leader.",
    source: "Ongaro 2014 §9.6",
    realWorld:
      "Cloudflare, 2 November 2020: a switch failed by half, and one etcd server that no longer heard the leader stood for election again and again; the API suffered for 6 h 33 min. etcd has had pre-vote on by default since 3.5 (2021).",
  },
  {
    id: "check-quorum",
    label: "check quorum",
    eli5: "A captain who hears from too few friends steps down. Without it a captain nobody can answer stays for ever.",
    expert:
      "A leader that hears no majority for an election timeout steps down. Off: with a one-way link, no progress and no election.",
    source: "Ongaro 2014 §6.2",
    realWorld:
      "Howard and Abraham, 2020: with pre-vote alone a leader that has lost its majority can stay for ever. CockroachDB, which had left it off, turned it on in 2023 because partial partitions could make ranges unavailable for good (pull request 104042).",
  },
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "split-vote": {
    label: "Split vote",
    key: "V",
    help: "The leader crashes, and the timers of all others ring at the same moment: nobody gets a majority.",
  },
  "nap-after-voting": {
    label: "Restart after voting",
    key: "N",
    help: "Two candidates stand in one term. A voter says yes to the first, crashes, wakes, and is asked by the second.",
  },
  "isolate-leader": {
    label: "Isolate the leader",
    key: "I",
    help: "Cuts the leader off from everybody else, client and all.",
  },
  "minority-leader": {
    label: "Leader in the minority",
    key: "M",
    help: "A partition leaves the leader with one follower and the client; the other three can elect another.",
  },
  "deaf-leader": {
    label: "Leader can’t receive",
    key: "D",
    help: "One-way cuts of datagrams: the leader's heartbeats still arrive, but no answer reaches it.",
  },
  "deaf-over-tcp": {
    label: "Leader can’t receive (TCP mode)",
    help: "The same fault as stalls, repaired after 7 s. The leader falls silent and is replaced. Its old heartbeats arrive almost 6 s after the repair.",
  },
  "partial-partition": {
    label: "Partial partition",
    key: "L",
    help: "Three servers hear each other, the leader among them; each of the other two hears only one of the three. Pre-vote and check-quorum go off: the two overthrow one leader after another.",
  },
  "stranded-leader": {
    label: "Stranded leader",
    key: "Q",
    help: "One server is down, and of the others the leader hears only one, which hears the other two. With pre-vote on and check-quorum off nothing is committed any more.",
  },
};
