/** The text of the lesson's presets, keyed by ID. */
export const presetTexts = {
  never: {
    label: "No decision, ever",
    key: "N",
    help: "Starts a run in which the hostile scheduler keeps the votes split.",
  },
  coins: {
    label: "Coin flips",
    key: "O",
    help: "Starts a run in which the nodes flip coins against the hostile scheduler.",
  },
  seven: {
    label: "Coin flips with seven nodes",
    key: "S",
    help: "Starts a run with seven coin-flipping nodes that tolerate three crashes. They need 65 rounds on average.",
  },
};

export const childNames = {
  n1: "Owl",
  n2: "Fox",
  n3: "Bear",
  n4: "Duck",
  n5: "Frog",
  n6: "Cat",
  n7: "Mouse",
  n8: "Deer",
  n9: "Bunny",
  Scheduler: "Mail carrier",
  Random: "Ordinary",
  Immediate: "Speedy",
  Hostile: "Tricky",
  round: "try",
  decided: "picked",
};
