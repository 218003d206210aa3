/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  still: {
    label: "Pause the holder",
    key: "S",
    help: "The client that has the turn is paused right after the last look at the clock, until somebody else has had a turn. While all is quiet, Alice and Bob begin.",
  },
  dies: {
    label: "Crash the holder",
    key: "D",
    help: "Who holds the lock crashes, and does not come back by itself. While all is quiet, Alice and Bob begin.",
  },
  "late-write": {
    label: "Delayed write",
    key: "L",
    help: "The write of whose turn it is takes so long on its way that somebody else has had a turn. While all is quiet, Alice and Bob begin.",
  },
  "stalled-write": {
    label: "Write arrives after healing",
    help: "The holder’s link to the storage stalls, as over TCP, until somebody else has had a turn. Its write arrives seconds after the repair.",
  },
  "service-restarts": {
    label: "Restart the lock service",
    key: "R",
    help: "The lock service crashes and is back after 0.3 s. While all is quiet, Alice and Bob begin before.",
  },
};
