/** The text that this lesson shows to learners. */
import { integerRange, type Parameter, type Rule } from "#sdk";
import { ENOUGH_LOYAL } from "../../protocols/byzantine-generals/lieutenant-state.ts";
import { GENERALS } from "./topology.ts";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: ENOUGH_LOYAL,
    label: "enough loyal",
    eli5: "For each fibber there must be more than twice as many friends who tell the truth. With fewer the question who fibs has no answer, and nobody reckons with fibbers at all.",
    expert:
      "n > 3m. Orders are passed on only as often as so many generals bear: m is at most ⌊(n−1)/3⌋, however many are asked for. Off: OM(m) runs with too few, and one traitor is enough to talk a loyal lieutenant out of a loyal commander’s order.",
    source: "Lamport, Shostak & Pease 1982 §2 and Theorem 1",
    realWorld:
      "SIFT, the flight computer that SRI built for NASA (Wensley and others, 1978), is where the problem was found and solved. Driscoll and others (SAFECOMP 2003) tell of a fly-by-wire airliner with units enough for two such faults and nothing that made them agree: each fault took two or three units with it, and the fleet was days from being grounded.",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "generals",
    label: "Generals",
    help: "How many there are, the commander among them.",
    atStart: true,
    values: GENERALS.map((value) => ({ value, label: value })),
    range: integerRange(3, 10),
  },
  {
    id: "m",
    label: "Relay rounds (m)",
    help: "How often everything that was heard is passed on. m rounds bear m traitors among more than 3m generals. With fewer generals the rule “enough loyal” lowers m: to 0 among three, to 1 among four to six, and to 2 among seven to nine. It counts from the next order on.",
    values: [
      {
        value: "1",
        label: "1",
        help: "OM(1): the commander speaks, then everybody passes it on.",
      },
      { value: "0", label: "0", help: "OM(0): everybody does what the commander says." },
      { value: "2", label: "2", help: "OM(2): what was passed on is passed on once more." },
    ],
    range: integerRange(0, 3),
  },
  {
    id: "order",
    label: "Commander’s order",
    help: "What the commander decides each time.",
    values: [
      { value: "coin", label: "Random", help: "Attack or retreat, as the coin falls." },
      { value: "attack", label: "Attack" },
      { value: "retreat", label: "Retreat" },
    ],
  },
];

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
