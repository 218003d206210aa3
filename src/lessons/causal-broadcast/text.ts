/** The text of the presets' buttons, by ID. */
export const presetTexts = {
  slow: {
    label: "Delay a question",
    key: "Q",
    help: "Ann asks a question. From now on, her messages take 1.5 seconds to reach Cat.",
  },
  lost: {
    label: "Drop a question",
    key: "L",
    help: "Ann asks a question, and her messages to Cat are lost for one second.",
  },
  race: {
    label: "Answers race questions",
    help: "Starts a new run in which five members answer immediately, with exponential delays that average 100 ms.",
  },
};
