/** The words of global snapshots, in English. */
import type { Term } from "#sdk";

const TOPIC = "Time and order";

export const terms: readonly Term[] = [
  {
    id: "global-state",
    term: "global state",
    also: ["global snapshot"],
    about: TOPIC,
    eli5: "What is in every bag, and what is rolling in every pipe.",
    expert:
      "The state of each process, and the messages in each channel. A global snapshot records one while the system keeps running (Chandy and Lamport 1985).",
    related: ["consistent-cut", "snapshot-marker"],
  },
  {
    id: "consistent-cut",
    term: "consistent cut",
    about: TOPIC,
    eli5: "A way of counting in which nothing has arrived that was not sent.",
    expert:
      "A cut takes each process’s events up to some point. It is consistent if it has the sending of every message whose receipt it has: it is closed under happened-before.",
    related: ["happened-before", "global-state"],
  },
  {
    id: "snapshot-marker",
    term: "marker",
    also: ["checkpoint barrier"],
    about: TOPIC,
    eli5: "A purple ball in a pipe. It says: I have counted, and all behind me is new.",
    expert:
      "A message that a process sends on each channel right after it has recorded its state. In a FIFO channel it separates the messages sent before the cut from those sent after it.",
    related: ["consistent-cut"],
  },
  {
    id: "stable-property",
    term: "stable property",
    about: TOPIC,
    eli5: "Something that stays true once it is true, such as “the game is over”.",
    expert:
      "A property of global states that never becomes false again: termination, deadlock, an object being garbage. If it holds in a snapshot, it holds from the snapshot’s end on.",
    related: ["global-state"],
  },
];
