/** The text of this lesson's presets, by ID. */
export const presetTexts = {
  "coordinator-crashes": {
    label: "Crash the coordinator",
    key: "K",
    help: "Starts a 3PC run in which the coordinator crashes before the yes votes arrive.",
  },
  split: {
    label: "Partition during pre-commit",
    key: "S",
    help: "Starts a 3PC run in which a partition lets the pre-commit reach only the hall.",
  },
  "total-failure": {
    label: "Crash every node",
    key: "T",
    help: "Starts a 3PC run in which every node crashes. The hall and the bakery restart and have to wait for the band.",
  },
};
