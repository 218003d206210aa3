/** The text of the presets' buttons, by ID. */
export const presetTexts = {
  "far-away": {
    label: "Write here, read there",
    key: "O",
    help: "c1 writes the day, and c3 reads it before the update can reach n3.",
  },
  "each-other": {
    label: "Read each other’s writes",
    key: "D",
    help: "c1 writes the day and reads the food, while c3 writes the food and reads the day. Can both miss the other’s write?",
  },
  "answer-first": {
    label: "Effect before cause",
    key: "A",
    help: "While n3 is cut off from n1, c1 writes the day, c2 reads it and writes the food, and c3 reads both.",
  },
  "both-write": {
    label: "Concurrent writes",
    key: "W",
    help: "c1 and c3 write the day at the same time. A second later, c1, c2, and c3 all read it.",
  },
  lost: {
    label: "Drop an update",
    key: "L",
    help: "The link between n1 and n3 fails briefly while c1 writes the day.",
  },
};
