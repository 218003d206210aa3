/** What the lab's buttons say. */
export const presetTexts = {
  "crash-leader": {
    label: "Crash the leader",
    help: "The leader is down for 6 s. Its successor goes through discovery and synchronisation.",
  },
  "isolate-leader": {
    label: "Isolate the leader",
    help: "For 6 s the leader reaches only c1. What it proposes in that time is discarded.",
  },
  drill: {
    label: "Crash drill",
    help: "Each leader stops with two transactions under way, at 30 % loss. The second never survives alone.",
  },
};
