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
  n1: "Mia",
  n2: "Ben",
  n3: "Finn",
  n4: "Zoe",
  n5: "Sam",
  n6: "Ava",
  n7: "Max",
  n8: "Lily",
  n9: "Omar",
  Scheduler: "Mail carrier",
  Random: "Ordinary",
  Immediate: "Speedy",
  Hostile: "Tricky",
  round: "try",
  Round: "Try",
  delayed: "late",
  delays: "slows",
  proposal: "news",
  fallback: "rule",
  Fallback: "Not sure?",
  "Time-lapse": "Fast-forward",
  Decision: "Pick",
  decided: "picked",
  "How many proposals name a place?": "How many friends saw a winner?",
  "decide it": "go there",
  "emblem helicopter": "party-popper",
};
