/** The text of the lab's presets. */
export const presetTexts = {
  "crash-leader": {
    label: "Crash the leader",
    help: "The leader is down for 6 s. Another server runs phase 1 and finishes the open slots.",
  },
  "isolate-leader": {
    label: "Isolate the leader",
    help: "For 6 s, the leader can reach only c1. It keeps proposing while the others elect a new leader.",
  },
  gaps: {
    label: "Gaps under load",
    help: "The leader proposes 100 commands per second, and 10% of messages are lost. Chosen slots pile up behind each gap.",
  },
  drill: {
    label: "Crash drill",
    help: "Each leader stops with two commands in flight, at 30% message loss. Sometimes only the second survives.",
  },
};
