/** The text that this lesson shows to learners. */
import { integerRange, type Parameter, type Rule } from "#sdk";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: "promise",
    label: "promise",
    eli5: "Those who have promised to turn away lower tickets do so. Without it somebody with an old ticket is let in, and two names are chosen.",
    expert:
      "An acceptor that has promised n accepts nothing numbered lower (P1a). Off: accept requests of an overtaken round are accepted, and two majorities accept two values.",
    source: "Lamport 2001 §2.2, P1a",
    realWorld:
      "ScyllaDB, found in 2020: a replica that had accepted a higher ballot which it had never been asked to promise let a lower one in afterwards, and two conflicting transactions could be committed (scylladb issue 6139). A proposer that sends accept requests also to those who have not promised, as here, must take an acceptance for a promise.",
  },
  {
    id: "adopt-highest-accepted",
    label: "adopt the highest accepted",
    eli5: "If you hear that a name is written already, you ask for that name, not for your own. Without it the second to ask undoes what the first has got.",
    expert:
      "A proposer proposes the value of the highest-numbered proposal that its promises report, and its own only when they report none. Off: it always proposes its own, P2c is lost and with it agreement.",
    source: "Lamport 2001 §2.2, P2c",
    realWorld:
      "Cassandra’s lightweight transactions keep it: a coordinator whose promises report a proposal that is accepted and not committed must first propose that one again, under its own ballot, before it may come to its own (Paxos.md beside the code, Basic scheme, step 4).",
  },
  {
    id: "durable-acceptor",
    label: "durable acceptor",
    eli5: "Promises and names are written into the notebook before one answers. What is only in the head is gone after a nap.",
    expert:
      "An acceptor has on disk what it promises or accepts before it says so. Off: a restarted acceptor promises anew and reports nothing accepted, so that two majorities no longer share a witness.",
    source: "Lamport 2001 §2.2 and §2.5",
    realWorld:
      "Chubby keeps it and mistrusts its disks: a replica that has lost its state neither promises nor accepts until it has seen a whole instance that began after its return (Chandra, Griesemer and Redstone 2007, §5.1). ScyllaDB, 2020: the table that holds promises was pruned, or its rows expired, while older proposals were still on their way (scylladb issues 6154 and 6149).",
  },
  {
    id: "backoff",
    label: "backoff",
    eli5: "If you are turned away, you wait for a random while before you draw a higher ticket. Without it two may overtake each other for ever.",
    expert:
      "A proposer whose round failed waits for a random time within a bound that doubles. Off: it begins a higher round at once, and two may keep each other from ever finishing phase 2; nothing false is chosen, and nothing at all.",
    source: "Lamport 2001 §2.4",
    realWorld:
      "Cassandra keeps it: it has no leader, its coordinators clash on busy rows, and each waits for a random time that grows with its attempts, by default up to 100 ms (ContentionStrategy). Where there is one leader at a time, as in Multi-Paxos, duels are rare.",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "start",
    label: "Start rounds",
    help: "Whether proposers begin rounds by themselves, or only when a hand rings their timers, “begin” and “again”.",
    atStart: true,
    values: [
      {
        value: "self",
        label: "Automatically",
        help: "Each after 0.4 to 1.2 s, and again 6 s after a round that came through.",
      },
      { value: "hand", label: "Manually", help: "Only a failed round is tried again by itself." },
    ],
  },
  {
    id: "acceptors",
    range: integerRange(3, 9),
    label: "Acceptors",
    help: "How many there are. A majority of 5 is 3, of 4 also 3, of 3 it is 2.",
    atStart: true,
    values: [
      { value: "5", label: "5", help: "Two may be down." },
      { value: "4", label: "4", help: "One may be down: no more than of 3." },
      { value: "3", label: "3", help: "One may be down." },
    ],
  },
  {
    id: "proposers",
    range: integerRange(1, 5),
    label: "Proposers",
    help: "How many want another value each.",
    atStart: true,
    values: [
      { value: "2", label: "2", help: "fig and kiwi; odd numbers and even ones." },
      { value: "3", label: "3", help: "fig, kiwi and plum; every third number each." },
    ],
  },
  {
    id: "disks",
    range: { min: "1ms", max: "1s" },
    label: "Acceptor disk speed",
    help: "How long an acceptor writes before it answers. The longer, the easier a round is overtaken.",
    atStart: true,
    values: [
      { value: "slow", label: "Slow (400 ms)" },
      { value: "fast", label: "Fast (40 ms)" },
    ],
  },
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "one-round": {
    label: "Single proposer",
    key: "O",
    help: "A new run: p1 asks, and nobody is in its way.",
  },
  duel: {
    label: "Dueling proposers",
    key: "D",
    help: "A new run without backoff: p1 and p2 overtake each other again and again.",
  },
  "one-accepts": {
    label: "Only a1 accepts",
    key: "A",
    help: "A new run: p1’s accept request reaches a1 alone, then p1 crashes. Nobody else asks by itself.",
  },
  "nobody-knows": {
    label: "Chosen, but nobody knows",
    key: "N",
    help: "A new run: three of five accept p1’s value, their answers are lost, and p1 crashes. Nobody else asks by itself.",
  },
  "old-ticket": {
    label: "Broken promises",
    key: "V",
    help: "A new run without the rule “promise”: p2 overtakes p1, and p1’s accept requests are accepted all the same.",
  },
  forgotten: {
    label: "Acceptor loses its state",
    key: "W",
    help: "A new run without the rule “durable acceptor”: a1, a2 and a3 accept p1’s value; a3 naps, and p2 asks a3, a4 and a5.",
  },
  "ask-again": {
    label: "All propose now",
    key: "R",
    help: "Every proposer that is not in a round begins one at this moment.",
  },
  "majority-asleep": {
    label: "Crash a majority",
    key: "M",
    help: "A majority of the acceptors crashes, and restarts four seconds later.",
  },
  nap: {
    label: "Restart an acceptor",
    key: "S",
    help: "An acceptor crashes and restarts a moment later.",
  },
};
