/** The text of each preset's button, by ID. */
export const presetTexts = {
  "crash-the-head": {
    label: "Crash the head",
    help: "The head’s successor takes over. After 6 seconds, the old head restarts and joins as the new tail.",
  },
  "cut-off-the-tail": {
    label: "Isolate the tail",
    help: "For 8 seconds, the tail can reach only c2. It stops answering before the master replaces it.",
  },
  "many-reads": {
    label: "Ten replicas under load",
    help: "The tail does all the work. Switch to CRAQ and compare.",
  },
};
