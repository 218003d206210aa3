/** The text that this lesson shows to learners. */
import { workloadParameter, integerRange, type Parameter, type Rule } from "#sdk";
import { CLIENT_STAMP, HYBRID_CLOCK } from "../../protocols/hybrid-logical-clocks/state.ts";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: HYBRID_CLOCK,
    label: "hybrid clock",
    eli5: "If a note has a later time than your clock, you go on from the note. Without it, everybody writes down what the clock on the wall shows.",
    expert:
      "Timestamps are hybrid logical clocks: l, the highest physical time heard of, and c, which counts within it. Off: a write is stamped with its replica’s physical clock alone. Where that clock is behind, an acknowledged write loses to one that its client had read.",
    source: "Kulkarni et al. 2014, Figure 5",
    realWorld:
      "Cassandra, and Riak where the last write wins, stamp with wall clocks; Kingsbury described in 2013 what is lost that way (“The trouble with timestamps”). CockroachDB and MongoDB stamp with hybrid time.",
  },
  {
    id: CLIENT_STAMP,
    label: "client stamp",
    eli5: "Children remember the latest time that they have been told, and say it wherever they go. Without it, a child that walks faster than the messengers takes the kiosk by surprise.",
    expert:
      "A request bears the latest timestamp that its client has met, and is received as a message of that timestamp. Off: a client that changes replicas carries what it knows past the clocks, as a hidden channel.",
    source: "Tyulenev et al. 2019, gossiping the cluster time; Lamport 1978, anomalous behavior",
    realWorld:
      "MongoDB’s specification for drivers (from server 3.6, 2017): a driver must pass on the highest $clusterTime that it has seen with each command.",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  workloadParameter,
  {
    id: "clients",
    label: "Client routing",
    help: "Which replica a client asks: its own every time, or another one each time.",
    values: [
      { value: "home", label: "Same replica", help: "c1 asks n1, c2 asks n2, c3 asks n3." },
      { value: "roam", label: "Round robin", help: "Each operation goes to the next replica." },
    ],
  },
  {
    id: "servers",
    label: "Replicas",
    help: "How many replicas there are, each with its own clock.",
    values: ["3", "5", "9"].map((value) => ({ value, label: value })),
    range: integerRange(3, 9),
    atStart: true,
  },
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  ahead: {
    label: "One clock ahead",
    key: "A",
    help: "The clock of n1 is set two seconds ahead of true time.",
  },
  answer: {
    label: "Read, then write",
    key: "W",
    help: "A client writes “old” at the replica whose clock is furthest ahead. Another reads it at the replica whose clock is furthest behind, and writes “new”.",
  },
  "runs-fast": {
    label: "Clock drift",
    key: "D",
    help: "The clock of n2 gains a tenth of a second in each second.",
  },
  "set-back": {
    label: "Set a clock back",
    key: "S",
    help: "A client writes “old”, the clock of its replica is set back three seconds, and the same client writes “new”.",
  },
  "far-ahead": {
    label: "One hour ahead",
    key: "J",
    help: "The clock of n3 is an hour ahead for a moment in which a client writes there, and is then put right.",
  },
  "two-kiosks": {
    label: "Back-to-back writes",
    key: "T",
    help: "Clients roam. c1 writes “first” at a replica whose clock is three seconds ahead, and at once “second” at the next one.",
  },
  right: {
    label: "Reset all clocks",
    key: "R",
    help: "All clocks are set to true time, and run with it.",
  },
  catching: {
    label: "A wrong time spreads",
    key: "Y",
    help: "n3’s clock is 4 s fast for a moment, and n1 hears of it. When all clocks are right again, n1 stamps “one”. Two seconds later n2, which has heard nothing, stamps “two”, and loses.",
  },
};
