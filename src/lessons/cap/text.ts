/** The text that this lesson shows to learners. */
import { workloadParameter, integerRange, type Parameter, type Rule } from "#sdk";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: "write-back",
    label: "reads write back",
    eli5: "Before you tell somebody the newest note you saw, pin it to more than half of the boards. Otherwise the next friend may still be told the old one.",
    expert:
      "CP: a read stores the version it is about to return at a majority first. Off: while a write is under way one read returns the new value and a later one the old (new–old inversion).",
    source: "Attiya, Bar-Noy & Dolev 1995, §3",
    realWorld:
      "Lamport named what is missing without it in 1986: a regular register, not an atomic one. Cassandra calls it monotonic quorum reads and gets it from blocking read repair, a choice of each table since 4.0.",
  },
  {
    id: "hinted-handoff",
    label: "hinted handoff",
    eli5: "Keep a list of the friends who have not said “got it”, and tell them again until they do.",
    expert:
      "AP: an unacknowledged Replicate is kept as a durable hint and resent. Off: what was lost in a partition (as datagrams, or with a TCP connection) never reaches the other side, and the replicas do not converge.",
    source: "DeCandia 2007 §4.6",
    realWorld:
      "Amazon’s shopping cart ran on it (Dynamo, 2007). Cassandra writes no more hints once a node has been away for three hours; what it missed after that comes only with a repair.",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "mode",
    label: "Mode",
    help: "What the store keeps when it cannot keep everything.",
    values: [
      {
        value: "CP",
        label: "CP",
        help: "Consistent: a majority is asked before anybody is answered. Without one: no answer.",
      },
      {
        value: "AP",
        label: "AP",
        help: "Available: every replica answers from its own copy and tells the others later.",
      },
      {
        value: "CA",
        label: "CA",
        help: "Consistent and available, as long as no link fails: one primary, and everybody has its copy.",
      },
    ],
  },
  {
    id: "conflicts",
    label: "Conflicting writes",
    help: "What becomes of two writes that did not know of each other (AP, and CA after a split).",
    values: [
      {
        value: "last-write-wins",
        label: "Last write wins",
        help: "The higher tag survives; the other write is lost, though it was acknowledged.",
      },
      {
        value: "keep-both",
        label: "Keep both",
        help: "Both are kept side by side until a write that has seen both replaces them.",
      },
    ],
  },
  {
    id: "silence",
    label: "If a replica is unreachable (CA)",
    help: "A crash and a cut look the same from afar. What a CA store does about it.",
    values: [
      {
        value: "stop",
        label: "Stop serving",
        help: "The whole store refuses until everybody answers again.",
      },
      {
        value: "carry-on",
        label: "Keep serving",
        help: "A silent node is taken for dead. After a partition both sides carry on: split brain.",
      },
    ],
  },
  {
    id: "delay",
    label: "Delay between replicas",
    help: "The average time that a message takes from one replica to another.",
    values: [
      { value: "120ms", label: "120 ms" },
      { value: "30ms", label: "30 ms" },
    ],
    range: { min: "15ms", max: "150ms" },
    atStart: true,
    excludeFromSearch: true,
  },
  workloadParameter,
  {
    id: "servers",
    label: "Replicas",
    help: "How many replicas keep a copy of the data.",
    values: ["5", "3", "9"].map((value) => ({ value, label: value })),
    range: integerRange(3, 9),
    atStart: true,
  },
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "far-from-majority": {
    label: "Clients lose the majority",
    key: "M",
    help: "Each client keeps only the replica beside it; the replicas in the middle have nobody to serve.",
  },
  conflict: {
    label: "Concurrent writes",
    key: "W",
    help: "Both clients write x at the same moment.",
  },
  deaf: {
    label: "Replica can’t receive",
    key: "D",
    help: "One-way cuts: the others still hear n1, but no replica's answer reaches it.",
  },
  "half-a-write": {
    label: "Partial write",
    key: "O",
    help: "Under CP a write reaches n2 alone before its coordinator crashes; one read asks n2, the next does not. It takes at least five replicas.",
  },
};

/** Returns the text of the preset that splits the replicas into these two groups. */
export function splitText(left: readonly string[], right: readonly string[]) {
  return {
    label: `Partition ${left.length} | ${right.length}`,
    key: "S",
    help: `Splits the network: c1 with ${left.join(", ")} on the left, and c2 with ${right.join(", ")} on the right.`,
  };
}
