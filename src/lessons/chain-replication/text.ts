/** What the lab’s buttons say. */
export const presetTexts = {
  "crash-the-head": {
    label: "Crash the head",
    help: "Its successor takes over. After 6 s it restarts and joins as the new tail.",
  },
  "cut-off-the-tail": {
    label: "Isolate the tail",
    help: "For 8 s the tail reaches only c2. It stops answering before the master replaces it.",
  },
  "many-reads": {
    label: "Ten replicas under load",
    help: "Only the tail works. Then let all servers answer reads, and compare.",
  },
};
