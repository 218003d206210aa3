/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "figure-7": {
    label: "Figure 7",
    key: "7",
    help: "Opens the paper's Figure 7: seven servers with the logs of a leader and of followers (a) to (f), and the leader is elected.",
  },
  "figure-8": {
    label: "Figure 8",
    key: "8",
    help: "Opens the paper's Figure 8 with its rule switched off: an old entry stands on a majority, counts as committed, and is overwritten.",
  },
  "crash-leader": {
    label: "Crash the leader",
    key: "L",
    help: "The leader crashes with whatever it had not replicated, and comes back after five seconds.",
  },
  "lagging-follower": {
    label: "Lagging follower",
    key: "Z",
    help: "A follower sleeps for fifteen seconds. When it wakes, the entries that it misses are in a snapshot.",
  },
  "divergent-logs": {
    label: "Diverging logs",
    key: "D",
    help: "The leader is cut off with client c1 and appends what it cannot commit, while the others elect another. Healed after six seconds.",
  },
};
