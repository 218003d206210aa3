/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "one-round": {
    label: "Single proposer",
    key: "O",
    help: "A new run: p1 asks, and nobody is in its way.",
  },
  duel: {
    label: "Dueling proposers",
    key: "D",
    help: "A new run without backoff: p1 and p2 overtake each other again and again.",
  },
  "one-accepts": {
    label: "Only a1 accepts",
    key: "A",
    help: "A new run: p1’s accept request reaches a1 alone, then p1 crashes. Nobody else asks by itself.",
  },
  "nobody-knows": {
    label: "Chosen, but nobody knows",
    key: "N",
    help: "A new run: three of five accept p1’s value, their answers are lost, and p1 crashes. Nobody else asks by itself.",
  },
  "old-ticket": {
    label: "Broken promises",
    key: "V",
    help: "A new run without the rule “promise”: p2 overtakes p1, and p1’s accept requests are accepted all the same.",
  },
  forgotten: {
    label: "Acceptor loses its state",
    key: "W",
    help: "A new run without the rule “durable acceptor”: a1, a2 and a3 accept p1’s value; a3 naps, and p2 asks a3, a4 and a5.",
  },
  "ask-again": {
    label: "All propose now",
    key: "R",
    help: "Every proposer that is not in a round begins one at this moment.",
  },
  "majority-asleep": {
    label: "Crash a majority",
    key: "M",
    help: "A majority of the acceptors crashes, and restarts four seconds later.",
  },
  nap: {
    label: "Restart an acceptor",
    key: "S",
    help: "An acceptor crashes and restarts a moment later.",
  },
};
