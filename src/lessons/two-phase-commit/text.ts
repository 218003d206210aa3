/** The text that this lesson shows to learners. */
import { workloadParameter, type Parameter, type Rule } from "#sdk";
import { GOODS, participantsParameter } from "../../protocols/two-phase-commit/lesson.ts";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: "unanimity",
    label: "unanimity",
    eli5: "It happens only if everybody says yes. With “most said yes” there is a party with a room and a cake, and nobody to play.",
    expert:
      "The coordinator commits only on the Yes of every participant. Off: more than half is taken for all, as if this were a vote about one value; a participant that has said No has aborted already.",
    source: "BHG 1987 §7.3, AC3",
    realWorld:
      "What sets commitment apart from consensus: Gray and Lamport (Consensus on Transaction Commit, 2006) run a Paxos instance for each participant, and still need every one of them to come out “prepared”.",
  },
  {
    id: "log-before-vote",
    label: "log before vote",
    eli5: "Write “I have promised” into your book before you say yes. Who only remembers it forgets it in a nap, and gives the cake to somebody else.",
    expert:
      "A participant forces its Yes, with all it needs to commit, to disk before it sends it. Off: after a crash it undoes the work although the others commit.",
    source: "BHG 1987 §7.4, step 2",
    realWorld:
      "MySQL, 2005 to 2015: an XA transaction that had been prepared was lost when its client disconnected (bug 12161, closed with 5.7). MariaDB kept prepared transactions through a disconnect only in 2020 (MDEV-742).",
  },
  {
    id: "log-before-decide",
    label: "log before decide",
    eli5: "Write “it happens” into your book before you tell anybody. Who forgets that in a nap, and then says “it is off”, has told two stories.",
    expert:
      "The commit record is forced to disk before the first COMMIT is sent: writing it is the decision. Off: a restarted coordinator finds only the start and aborts what others have committed.",
    source: "BHG 1987 §7.4, step 3",
    realWorld:
      "TimescaleDB’s distributed hypertables kept it (2020): the rows that record a commit were committed on the access node before any data node was sent COMMIT PREPARED, as an irrevocable promise against crashes.",
  },
  {
    id: "wait-when-prepared",
    label: "wait when prepared",
    eli5: "Who has promised waits, however long it takes. Who gets tired and calls it off alone is free again, and may be the only one.",
    expert:
      "A participant that has voted Yes decides nothing by itself. Off: after its timeout it aborts, a heuristic decision. Nobody is blocked any more, and AC1 is lost.",
    source: "BHG 1987 §7.4, timeout actions",
    realWorld:
      "X/Open XA and Jakarta Transactions have words for what comes of it: a resource that decides alone is a heuristic rollback, and the caller gets a HeuristicMixedException. Atomix kept the rule and paid: locks were never released when a coordinator died (issue 360, 2017).",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "termination",
    label: "Prepared participants ask",
    help: "Whom a participant asks that has voted Yes and hears no decision.",
    values: [
      {
        value: "coordinator",
        label: "The coordinator",
        help: "Only the coordinator is asked: the plain protocol.",
      },
      {
        value: "cooperative",
        label: "Everyone",
        help: "The cooperative termination protocol: a participant that knows the decision, or has not voted, can help.",
      },
    ],
  },
  {
    id: "unwilling",
    label: "Always votes no",
    help: "A participant that votes No on whatever it is asked.",
    values: [
      { value: "nobody", label: "Nobody" },
      ...GOODS.map((_, i) => ({ value: `p${i + 1}`, label: `p${i + 1}` })),
    ],
  },
  participantsParameter,
  workloadParameter,
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "block-everyone": {
    label: "Block everyone",
    key: "K",
    help: "A booking begins. When all three have promised and before anybody hears a decision, the coordinator crashes.",
  },
  "one-is-told": {
    label: "Only p1 gets the decision",
    key: "O",
    help: "The coordinator decides, but its decision reaches p1 alone; then it crashes. The participants hear each other.",
  },
  "nap-after-voting": {
    label: "Restart after voting",
    key: "N",
    help: "A booking begins. p2 says yes, crashes, and restarts a moment later.",
  },
  "nap-after-deciding": {
    label: "Restart after deciding",
    key: "D",
    help: "The coordinator decides, tells p1 alone, crashes, and restarts half a second later.",
  },
  "same-day": {
    label: "Conflicting bookings",
    key: "M",
    help: "Both clients book Monday at the same moment. A participant that finds the day locked says no.",
  },
};
