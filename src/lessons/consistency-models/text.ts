/** The text of the presets' buttons, by ID. */
export const presetTexts = {
  "far-away": {
    label: "Write here, read there",
    key: "O",
    help: "c1 writes x, and c3 reads it before the update can reach n3.",
  },
  "each-other": {
    label: "Read each other’s writes",
    key: "D",
    help: "c1 writes x and reads y, while c3 writes y and reads x. Can both miss the other’s write?",
  },
  "answer-first": {
    label: "Effect before cause",
    key: "A",
    help: "While n3 is cut off from n1, c1 writes x, c2 reads it and writes y, and c3 reads both.",
  },
  "both-write": {
    label: "Concurrent writes",
    key: "W",
    help: "c1 and c3 write x at the same time. A second later, c1, c2, and c3 all read it.",
  },
  lost: {
    label: "Drop an update",
    key: "L",
    help: "The link between n1 and n3 fails briefly while c1 writes x.",
  },
};
