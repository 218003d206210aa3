/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "at-once": {
    label: "Concurrent updates",
    key: "T",
    help: "Two processes make an update at the same moment; neither knows of the other's.",
  },
  answer: {
    label: "Question and answer",
    key: "A",
    help: "One process makes an update; another makes one as soon as it has seen it.",
  },
  "left-behind": {
    label: "Isolate a process",
    key: "L",
    help: "The link between one process and the others is cut for four seconds while the others go on; then it makes an update.",
  },
  "one-sleeps": {
    label: "Crash a process",
    key: "S",
    help: "One process crashes, and another makes an update: it cannot be applied anywhere.",
  },
  nap: {
    label: "Crash and restart",
    key: "N",
    help: "The process with the highest clock crashes, restarts at once, and makes an update.",
  },
};
