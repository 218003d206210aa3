/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  ahead: {
    label: "One clock ahead",
    key: "A",
    help: "The clock of n1 is set two seconds ahead of true time.",
  },
  answer: {
    label: "Read, then write",
    key: "W",
    help: "A client writes “old” at the replica whose clock is furthest ahead. Another reads it at the replica whose clock is furthest behind, and writes “new”.",
  },
  "runs-fast": {
    label: "Clock drift",
    key: "D",
    help: "The clock of n2 gains a tenth of a second in each second.",
  },
  "set-back": {
    label: "Set a clock back",
    key: "S",
    help: "A client writes “old”, the clock of its replica is set back three seconds, and the same client writes “new”.",
  },
  "far-ahead": {
    label: "One hour ahead",
    key: "J",
    help: "The clock of n3 is an hour ahead for a moment in which a client writes there, and is then put right.",
  },
  "two-kiosks": {
    label: "Back-to-back writes",
    key: "T",
    help: "Clients roam. c1 writes “first” at a replica whose clock is three seconds ahead, and at once “second” at the next one.",
  },
  right: {
    label: "Reset all clocks",
    key: "R",
    help: "All clocks are set to true time, and run with it.",
  },
  catching: {
    label: "A wrong time spreads",
    key: "Y",
    help: "n3’s clock is 4 s fast for a moment, and n1 hears of it. When all clocks are right again, n1 stamps “one”. Two seconds later n2, which has heard nothing, stamps “two”, and loses.",
  },
};
