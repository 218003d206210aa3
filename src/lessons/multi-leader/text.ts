/** The text of the presets' buttons, by preset ID. */
export const presetTexts = {
  "write-at-once": {
    label: "Write at two leaders",
    help: "c1 sets the trip to Oslo while c2 sets it to Rome.",
  },
  "cut-off-a-site": {
    label: "Isolate a data center",
    help: "n1 and c1 are cut off for 8 s. Both sides keep accepting writes.",
  },
  "fast-clock": {
    label: "A fast clock",
    help: "With last write wins, n1’s clock is 5 s fast, so its writes beat later ones.",
  },
  "ten-leaders": {
    label: "Ten leaders under load",
    help: "Each leader writes one row per second. The dashboard compares the conflict rate with the formula.",
  },
};
