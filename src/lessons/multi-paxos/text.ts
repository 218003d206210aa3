/** What the lab's buttons say. */
export const presetTexts = {
  "crash-leader": {
    label: "Crash the leader",
    help: "The leader is down for 6 s. Another server runs phase 1 and finishes the open slots.",
  },
  "isolate-leader": {
    label: "Isolate the leader",
    help: "For 6 s the leader reaches only c1. It keeps proposing while the others choose a new leader.",
  },
  gaps: {
    label: "Gaps under load",
    help: "100 commands a second, and one message in ten is lost. Chosen slots pile up behind each gap.",
  },
  drill: {
    label: "Crash drill",
    help: "Each leader stops with two commands under way, at 30 % loss. Sometimes only the second survives.",
  },
};
