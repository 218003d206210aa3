/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  straggler: { label: "Straggler", key: "S", help: "s2 is paused for four seconds." },
  "lost-shard": {
    label: "Lose a shard",
    key: "L",
    help: "Both replicas of shard 2, s2 and s3, are down for six seconds.",
  },
  hundred: {
    label: "100 servers",
    help: "A new run with 100 leaves and no hedging. Turn the rule on and compare.",
  },
};
