/** The text that this protocol shows to learners. */
import { integerRange, type LogEvents, type NodeId, type Parameter, type Rule } from "#sdk";
import { ASK_FIRST, OK_SILENCES, REPLACE_LOWER, START_OVER, SWALLOW_SMALLER } from "./state.ts";

// In the child's story, animals choose the tallest one as their captain.

const BULLY = "Garcia-Molina 1982";
const RING = "Chang & Roberts 1979";

/** The payment that a leader is responsible for in the lesson’s story. */
export const RENT = 900;

export const logEvents = {
  called: (node) => ({
    eli5: `${node} asks, “Who’s our captain?”`,
    expert: `${node} starts an election.`,
    source: `${BULLY}; ${RING}`,
  }),
  silenced: (node, { by }: { readonly by: NodeId }) => ({
    eli5: `${by} is taller and says, “I’ll take over.” So ${node} waits.`,
    expert: `${node} gets an OK from ${by}, which has a higher ID, and waits for the result.`,
    source: BULLY,
  }),
  swallowed: (node, { candidate }: { readonly candidate: NodeId }) => ({
    eli5: `${node} is taller than ${candidate} and throws that card away.`,
    expert: `${node} discards the message for ${candidate}, which has a lower ID.`,
    source: RING,
  }),
  won: (node) => ({
    eli5: `${node} says, “I’m the captain!”`,
    expert: `${node} becomes the leader and announces it.`,
    source: `${BULLY}; ${RING}`,
    weight: "turn",
  }),
  followed: (node, { leader }: { readonly leader: NodeId }) => ({
    eli5: `${node} hears that ${leader} is the captain.`,
    expert: `${node} accepts ${leader} as the leader.`,
    weight: "detail",
  }),
  deposed: (node, { by }: { readonly by: NodeId }) => ({
    eli5: `${by} is taller, so ${node} has to stop being captain.`,
    expert: `${node} was a healthy leader, but it steps down for ${by}.`,
    source: BULLY,
    weight: "turn",
  }),
} satisfies LogEvents;

export const rules: readonly Rule[] = [
  {
    id: OK_SILENCES,
    label: "yield to OK",
    eli5: "If someone taller answers, you wait. Without this rule, you call yourself captain anyway.",
    expert:
      "In the bully algorithm, a candidate gives up when a higher node replies OK. Without this rule, it declares itself the leader when its timeout expires.",
    source: "Garcia-Molina 1982",
    realWorld:
      "In VRRP, a router that hears from a higher-priority router stays a backup. If those messages don’t get through, it becomes a second master.",
  },
  {
    id: ASK_FIRST,
    label: "ask higher IDs first",
    eli5: "You ask everyone taller before you take the crown. Without this rule, you just grab it.",
    expert:
      "In the bully algorithm, a candidate leads only if no higher node replies in time. Without this rule, it leads as soon as it starts an election.",
    source: BULLY,
    realWorld:
      "A VRRP router that doesn’t own the shared address starts as a backup, and it listens for a higher-priority router before it takes over.",
  },
  {
    id: START_OVER,
    label: "start over without a result",
    eli5: "If someone taller says, “I’ll take over,” and never does, you ask again. Without this rule, you wait forever.",
    expert:
      "In the bully algorithm, a node that got an OK starts over if no announcement follows. Without this rule, it waits forever for a node that crashed after replying.",
    source: BULLY,
    realWorld:
      "A Raft server that voted for a candidate starts its own election if it doesn’t hear from a leader in time (Ongaro and Ousterhout, 2014).",
  },
  {
    id: SWALLOW_SMALLER,
    label: "discard lower IDs",
    eli5: "You throw away a shorter friend’s card. Without this rule, every card comes back, and everyone is captain.",
    expert:
      "On the ring, a node discards candidates with lower IDs. Without this rule, every message returns to its sender, and every candidate declares itself the leader.",
    source: "Chang & Roberts 1979",
    realWorld:
      "When several Token Ring adapters compete to be the active monitor, each one replaces a lower address with its own (IEEE 802.5, monitor contention).",
  },
  {
    id: REPLACE_LOWER,
    label: "replace a lower ID",
    eli5: "After you throw away a card, you write your own. Without this rule, there may be no card left to pass.",
    expert:
      "On the ring, a node that isn’t a participant yet sends its own ID in place of a lower one. Without this rule, an election dies unless the highest node starts it.",
    source: RING,
    realWorld:
      "A Token Ring adapter that competes to be the active monitor answers a lower address by sending its own claim (IEEE 802.5).",
  },
];

export const parameters: readonly Parameter[] = [
  {
    id: "algorithm",
    label: "Algorithm",
    help: "Whether a candidate contacts every higher node or only the next node on a ring.",
    values: [
      { value: "bully", label: "Bully", help: "Any node can contact any other." },
      { value: "ring", label: "Ring", help: "Each node sends only to the next one." },
    ],
    atStart: true,
  },
  {
    id: "nodes",
    label: "Nodes",
    help: "The number of nodes. The bully algorithm allows up to 32, and the ring allows up to 100.",
    values: ["6", "10", "100"].map((value) => ({ value, label: value })),
    range: integerRange(2, 100),
    atStart: true,
  },
  {
    id: "seats",
    label: "Ring order",
    help: "The order of the IDs around the ring. It doesn’t affect the bully algorithm.",
    values: [
      { value: "mixed", label: "Random", help: "The seed determines the order." },
      {
        value: "falling",
        label: "Descending",
        help: "Each ID is higher than the next, which is the worst case.",
      },
      {
        value: "rising",
        label: "Ascending",
        help: "Each ID is lower than the next, which is the best case.",
      },
    ],
    atStart: true,
  },
];
