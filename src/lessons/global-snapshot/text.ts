/** What the presets’ buttons say. */
export const presetTexts = {
  two: {
    label: "Two initiators",
    key: "T",
    help: "p and q each start a snapshot at almost the same time, unless they are still recording one.",
  },
  busy: {
    label: "Five busy banks",
    help: "A new run: each of five banks makes two payments in the time that a message takes.",
  },
};
