/** The labels and help text of the presets. */
export const presetTexts = {
  two: {
    label: "Two initiators",
    key: "T",
    help: "p and q each start a snapshot at almost the same time, unless they’re still recording one.",
  },
  busy: {
    label: "Five busy banks",
    help: "Starts a new run in which each of five banks makes two payments per message delay.",
  },
};
