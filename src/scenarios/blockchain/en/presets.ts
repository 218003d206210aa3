/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  twins: {
    label: "Two blocks at once",
    key: "T",
    help: "Two miners find a block in the same instant: the chain forks.",
  },
  split: {
    label: "Partition for 4 s",
    key: "S",
    help: "Miners with two fifths of the honest hash power, and those with three, do not hear each other for four seconds.",
  },
  eclipse: {
    label: "Cut off the shop for 8 s",
    key: "I",
    help: "The shop hears the attacker and the two weakest miners only, for eight seconds.",
  },
  "hasty-shop": {
    label: "Only one confirmation",
    key: "Z",
    help: "A run in which the attacker has 30 % of the hash power, and the shop waits for a single confirmation.",
  },
  majority: {
    label: "51% attack",
    key: "M",
    help: "A run in which the attacker has more hash power than all others together, and the shop waits for six confirmations.",
  },
};
