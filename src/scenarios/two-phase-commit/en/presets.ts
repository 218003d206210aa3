/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "block-everyone": {
    label: "Block everyone",
    key: "K",
    help: "A booking begins. When all three have promised and before anybody hears a decision, the coordinator crashes.",
  },
  "one-is-told": {
    label: "Only p1 gets the decision",
    key: "O",
    help: "The coordinator decides, but its decision reaches p1 alone; then it crashes. The participants hear each other.",
  },
  "nap-after-voting": {
    label: "Restart after voting",
    key: "N",
    help: "A booking begins. p2 says yes, crashes, and restarts a moment later.",
  },
  "nap-after-deciding": {
    label: "Restart after deciding",
    key: "D",
    help: "The coordinator decides, tells p1 alone, crashes, and restarts half a second later.",
  },
  "same-day": {
    label: "Conflicting bookings",
    key: "M",
    help: "Both clients book Monday at the same moment. A participant that finds the day locked says no.",
  },
};
