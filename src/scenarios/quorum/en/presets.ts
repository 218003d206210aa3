/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  apart: {
    label: "Make n3 miss a write",
    key: "O",
    help: "n1 and n2 do not hear n3 for two and a half seconds while x is written; another node keeps the write for those that missed it.",
  },
  "apart-and-read": {
    label: "Read from a stale replica",
    key: "R",
    help: "n3 misses a write of x, and all three clients ask for x before a hint can come home.",
  },
  split: {
    label: "Partition x’s replicas",
    key: "S",
    help: "n1, n4, n5 and c1 on one side, n2, n3, c2 and c3 on the other: one of x’s home here, two there.",
  },
  "split-and-write": {
    label: "Partition with a sloppy quorum",
    key: "N",
    help: "The same split under a sloppy quorum: c1 writes x three times, and n4 and n5 keep it for n2 and n3.",
  },
  "both-write": {
    label: "Concurrent writes",
    key: "W",
    help: "c1 and c2 write x at the same moment; the later stamp stays.",
  },
  "fast-clock": {
    label: "A fast clock",
    key: "K",
    help: "n2’s clock is 3 s fast. It stamps c1’s write A; a second later c2 writes B, is told that it is kept, and B is gone for good.",
  },
};
