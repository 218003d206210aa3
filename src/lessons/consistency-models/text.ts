/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "far-away": {
    label: "Write here, read there",
    key: "O",
    help: "c1 writes x, and c3 asks for x before the news can have come to n3.",
  },
  "each-other": {
    label: "Read each other’s writes",
    key: "D",
    help: "c1 writes x and asks for y, while c3 writes y and asks for x. May both find nothing new?",
  },
  "answer-first": {
    label: "Effect before cause",
    key: "A",
    help: "c1 writes x, c2 reads it and writes y; n3 hears n2 and not n1, and c3 asks for both.",
  },
  "both-write": {
    label: "Concurrent writes",
    key: "W",
    help: "c1 and c3 write x at the same moment, and a second later all three ask for it.",
  },
  lost: {
    label: "Drop an update",
    key: "L",
    help: "n3 does not hear n1 while c1 writes x; then it does again.",
  },
};
