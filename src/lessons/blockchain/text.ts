/** The text that this lesson shows to learners. */
import { integerRange, type Parameter, type Rule } from "#sdk";
import { CONFIRMATIONS, LONGEST_CHAIN } from "../../protocols/nakamoto/lesson.ts";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: LONGEST_CHAIN,
    label: "longest chain",
    eli5: "Of two books the longer one counts. Without it, every scribe stays for ever with the page that came first, and after one quarrel there are two books.",
    expert:
      "A peer follows the branch with the most work, of equals the one seen first, and changes over when another becomes longer. Off: it extends the branch that it saw first, whatever others have; each fork is for ever.",
    source: "Nakamoto 2008 §5",
    realWorld:
      "In March 2013 Bitcoin 0.7 refused a block that 0.8 accepted, and so could not go over to the longer branch: the chain stayed split until two large mining pools went back to 0.7 and made that branch the longer one (BIP 50).",
  },
  {
    id: CONFIRMATIONS,
    label: "confirmations",
    eli5: "The baker waits until the payment is buried under some pages. Without it, she hands over the cake as soon as somebody says that he has paid.",
    expert:
      "The shop delivers when the payment’s block and those on top of it are k. Off: it delivers for a payment in no block (zero confirmations), and an attacker with one block ready mostly wins: it fails only if somebody finds a block before its own has gone round.",
    source: "Nakamoto 2008 §11; Rosenfeld 2014",
    realWorld:
      "Bitcoin Gold, May 2018: double spends of about 18 million dollars at exchanges, with branches of up to 22 blocks; its developers then advised 50 confirmations. Ethereum Classic, August 2020: over 3,500 blocks replaced, and coins worth 5.6 million dollars spent twice.",
  },
];

// What a learner may set, and what that does.

function shares(...values: readonly number[]) {
  return values.map((value) => ({ value: `${value}%`, label: `${value}%` }));
}

export const parameters: readonly Parameter[] = [
  {
    id: "share",
    label: "Attacker’s hash power (q)",
    help: "How much of all hash power the attacker has.",
    range: { min: "0%", max: "90%" },
    values: shares(10, 0, 5, 15, 20, 25, 30, 35, 40, 45, 51),
  },
  {
    id: "confirmations",
    label: "Confirmations (k)",
    help: "How many blocks deep a payment must be buried before the shop delivers; also the depth at which chains are compared.",
    range: integerRange(1, 100),
    values: [10, 1, 2, 3, 4, 5, 6, 8].map((k) => ({ value: String(k), label: String(k) })),
  },
  {
    id: "interval",
    label: "Block interval",
    help: "The mean time between two blocks, by any miner. In Bitcoin, it’s 10 minutes.",
    range: { min: "100ms", max: "30s" },
    values: [
      { value: "500ms", label: "0.5 s" },
      { value: "250ms", label: "0.25 s" },
      { value: "1s", label: "1 s" },
      { value: "2s", label: "2 s" },
    ],
  },
  {
    id: "delay",
    label: "Network delay",
    help: "How long a block takes from a peer to its neighbour on the mean. The miners form a ring.",
    range: { min: "1ms", max: "5s" },
    atStart: true,
    values: [
      { value: "50ms", label: "50 ms" },
      { value: "10ms", label: "10 ms" },
      { value: "100ms", label: "100 ms" },
      { value: "200ms", label: "200 ms" },
      { value: "400ms", label: "400 ms" },
    ],
  },
  {
    id: "miners",
    label: "Honest miners",
    help: "How many miners share the honest hash power. m1 has the most, and each of the others has a little less.",
    values: ["5", "3", "9"].map((value) => ({ value, label: value })),
    range: integerRange(3, 12),
    atStart: true,
    excludeFromSearch: true,
  },
];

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
    help: "The strongest miner, the weakest, and the attacker are cut off from the rest for four seconds.",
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
