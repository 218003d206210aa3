/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "cut-one-link": {
    label: "Cut one link",
    key: "L",
    help: "n1 and n2 cannot hear each other any more; everybody else hears both.",
  },
  crash: {
    label: "Crash a member",
    key: "K",
    help: "n6 crashes; if it is down, it restarts.",
  },
  "short-pause": {
    label: "Short pause",
    key: "S",
    help: "n4 does nothing for two and a half seconds, as in a long garbage collection.",
  },
  "long-pause": {
    label: "Long pause",
    key: "D",
    help: "n4 does nothing for longer than a suspicion lasts.",
  },
  deaf: {
    label: "n5 can’t receive",
    key: "A",
    help: "n5 hears nobody any more; what it says is heard.",
  },
  halves: {
    label: "Partition in half",
    key: "V",
    help: "The group falls apart into two halves, for longer than a suspicion lasts.",
  },
};
