/** Byzantine generals: a commander and two to nine lieutenants exchange oral messages. The user picks the traitors. */
import { lesson, definePresets, SECOND, type FaultPreset } from "#sdk";
import { cost } from "../../protocols/byzantine-generals/close-ups.ts";
import { reportedOrders } from "../../protocols/byzantine-generals/figures.ts";
import { interactiveConsistency } from "../../protocols/byzantine-generals/invariants.ts";
import {
  loyalty,
  messagesPerOrder,
  obedience,
} from "../../protocols/byzantine-generals/metrics.ts";
import {
  boards,
  armies,
  cockpit,
  details,
  failures,
  lies,
  muster,
  pairs,
  relayedBoards,
  relayedReports,
  reportTree,
  recruits,
  siege,
  threeWorlds,
  twoWorlds,
} from "../../protocols/byzantine-generals/siege.ts";
import { topics } from "../../protocols/byzantine-generals/topics.ts";
import { byzantineBehaviors } from "../../protocols/byzantine-generals/byzantine-behaviors.ts";
import { GENERALS, LATENCY, variant } from "./topology.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, presetTexts, rules } from "./text.ts";
import { lab } from "./lab.ts";

/** Returns a preset script that makes a general a traitor, or loyal again if it already is one. */
function toggleTraitor(who: "first" | "last", as: string): FaultPreset["script"] {
  return ({ nodes }) => {
    const { spec, traitor } = who === "first" ? nodes[0]! : nodes.at(-1)!;
    return [`traitor ${spec.id} ${traitor === null ? as : "honest"}`];
  };
}

const presets = definePresets(presetTexts, {
  commander: toggleTraitor("first", "splits"),
  lieutenant: toggleTraitor("last", "inverts"),
  three: [
    "set generals 3",
    "rule enough-loyal off",
    "set order attack",
    "at 0s traitor g2 inverts",
  ],
  "one-too-many": [
    "rule enough-loyal off",
    "set m 2",
    "set order attack",
    "at 0s traitor g3 inverts",
  ],
  seven: [
    "set generals 7",
    "set m 2",
    "set order attack",
    "at 0s traitor g0 lies-to-odd",
    "at 0s traitor g6 splits",
  ],
});

export const scenario = lesson({
  id: "byzantine-generals",
  ...variant({ generals: GENERALS[0] }),
  variant,
  links: () => ({ latency: { type: "uniform", ...LATENCY } }),
  parameters,
  rules,
  monitors: interactiveConsistency,
  violations: {
    ic1: ["Loyal lieutenants split", "The friends split up!"],
    ic2: ["A loyal order was disobeyed", "Someone left the plan!"],
  },
  metrics: [
    loyalty,
    messagesPerOrder,
    obedience,
    reportedOrders,
    relayedReports,
    reportTree,
    twoWorlds,
    cost,
    threeWorlds,
    armies,
    cockpit,
    siege,
    recruits,
    pairs,
    muster,
    boards,
    relayedBoards,
    failures,
    lies,
    ...details,
  ],
  byzantineBehaviors,
  topics,
  names: {
    g0: "Commander",
    g1: "Adam",
    g2: "Beth",
    g3: "Carl",
    g4: "Dana",
    g5: "Eli",
    g6: "Fay",
    g7: "Gus",
    g8: "Hope",
    g9: "Ivan",
  },
  childNames: {
    "New rule: on a tie, obey the order": "Which one is it?",
    g0: "Captain",
    retreat: "go home",
    retreats: "leaves",
    lieutenant: "friend",
    traitor: "fibber",
    lies: "fibs",
    forged: "fake",
    Generals: "Kids",
    "Relay rounds (m)": "Rounds of calls",
    "the order": "the plan",
    "The order": "The plan",
    "emblem crossed-swords": "snowflake",
    "All attack, or all retreat": "Stick together!",
    "Crushed!": "Splat!",
    "City taken": "Hooray!",
  },
  board: { figure: "told", side: "right" },
  legend: [],
  presets,
  recovery: 8 * SECOND,
  lab,
  counterexamples,
});
