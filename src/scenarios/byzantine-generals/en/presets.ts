/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  commander: {
    label: "Traitorous commander",
    key: "K",
    help: "g0 orders some to attack and others to retreat. Once more: it is honest again.",
  },
  lieutenant: {
    label: "Traitorous lieutenant",
    key: "L",
    help: "The last lieutenant says the opposite of what it should. Once more: it is honest again.",
  },
  three: {
    label: "Three generals, one traitor",
    key: "T",
    help: "A new run without the rule: OM(1) among three, and g2 says the opposite.",
  },
  "one-too-many": {
    label: "Too many relay rounds",
    key: "O",
    help: "A new run without the rule: OM(2) among four, and g3 says the opposite.",
  },
  seven: {
    label: "Seven generals, two traitors",
    key: "S",
    help: "A new run: OM(2) among seven, with a commander and a lieutenant who betray.",
  },
};
