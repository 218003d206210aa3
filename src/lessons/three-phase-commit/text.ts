/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "coordinator-crashes": {
    label: "Crash the coordinator",
    key: "K",
    help: "A new run of three-phase commit: all vote yes, and tm crashes before the votes arrive.",
  },
  split: {
    label: "Partition during pre-commit",
    key: "S",
    help: "A new run of three-phase commit: the network splits when only p1 gets the pre-commit.",
  },
  "total-failure": {
    label: "Crash every node",
    key: "T",
    help: "A new run of three-phase commit: all crash. p1 and p2 restart, and have to wait for p3.",
  },
};
