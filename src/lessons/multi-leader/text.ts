/** What the lab’s buttons say. */
export const presetTexts = {
  "write-at-once": {
    label: "Write at two leaders",
    help: "c1 sets x to Oslo while c2 sets it to Rome.",
  },
  "cut-off-a-site": {
    label: "Isolate a data center",
    help: "For 8 s, n1 and c1 are on their own. Both sides keep accepting writes.",
  },
  "fast-clock": {
    label: "A fast clock",
    help: "Last write wins, and the clock of n1 is 5 s ahead. Its writes beat later ones.",
  },
  "ten-leaders": {
    label: "Ten leaders under load",
    help: "Each writes one row a second. The dashboard compares the conflicts with the formula.",
  },
};
