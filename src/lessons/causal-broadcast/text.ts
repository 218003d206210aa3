/** What the presets’ buttons say. */
export const presetTexts = {
  slow: {
    label: "Delay a question",
    key: "Q",
    help: "ann asks something. From now on her messages need 1.5 s to reach cat.",
  },
  lost: {
    label: "Drop a question",
    key: "L",
    help: "ann asks something, and for a second nothing from her reaches cat.",
  },
  race: {
    label: "Answers race questions",
    help: "A new run: five members answer at once, and delays are exponential with a mean of 100 ms.",
  },
};
