/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "stale-leader": {
    label: "Isolate the leader",
    key: "S",
    help: "The leader and client c1 are cut off from the others, which elect another leader and write on.",
  },
  "slow-clock": {
    label: "Slow clock on the leader",
    key: "K",
    help: "The leader's clock runs slow and the others' fast, as far as was reckoned with; a second later the leader is cut off with c1.",
  },
  "lagging-follower": {
    label: "Lagging follower",
    key: "Z",
    help: "A follower no longer hears the leader for six seconds, but clients still reach it.",
  },
};
