/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  apart: {
    label: "Isolate every replica",
    key: "S",
    help: "Each client is alone with its own replica. All of them go on working.",
  },
  "add-against-remove": {
    label: "Concurrent add and remove",
    key: "A",
    help: "n1 takes milk out of the cart while n2, apart, puts it in once more.",
  },
  "two-adds-one-remove": {
    label: "Two adds, one remove",
    key: "D",
    help: "n1 and n2 put tea in, apart; n1 takes its own out again. Without unique tags both go.",
  },
  "type-at-once": {
    label: "Concurrent typing",
    key: "T",
    help: "The word “cat”, and two who change it at once, apart.",
  },
  "type-backwards": {
    label: "Type backward",
    help: "Apart, one types “abc” and the other “xyz” at the same place, each from the last letter to the first. The two get mixed.",
  },
  "lost-acknowledgement": {
    label: "Drop an acknowledgment",
    key: "L",
    help: "An increment reaches n2, its acknowledgement is lost, and n1 sends a copy.",
  },
  "effect-before-cause": {
    label: "Effect before cause",
    key: "W",
    help: "The removal of an egg reaches n3 before the egg does. It has to wait.",
  },
};
