/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  split: {
    label: "Partition 2 | 3",
    key: "S",
    help: "Shuts the door: n1 and n2 with c1 on the left, n3, n4 and n5 with c2 on the right.",
  },
  "far-from-majority": {
    label: "Clients lose the majority",
    key: "M",
    help: "Each client keeps only the replica beside it; the three in the middle have nobody to serve.",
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
    help: "Under CP a write reaches n2 alone before its coordinator crashes; one read asks n2, the next does not.",
  },
};
