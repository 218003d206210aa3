/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  never: {
    label: "No decision, ever",
    key: "N",
    help: "A new run in which the hostile scheduler keeps the votes split.",
  },
  coins: {
    label: "Coin flips",
    key: "O",
    help: "A new run: the hostile scheduler against nodes that toss coins.",
  },
  seven: {
    label: "Coin flips with seven nodes",
    key: "S",
    help: "The same with seven nodes, of which three may crash. It takes 65 rounds on average.",
  },
};
