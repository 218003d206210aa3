/** The text that this protocol shows to learners. */
import { integerRange, type LogEvents, type NodeId, type Parameter, type Rule } from "#sdk";
import { OK_SILENCES, SWALLOW_SMALLER } from "./election.ts";

// What nodes tell of themselves. For a child, they are friends who choose a captain: the tallest one.

const BULLY = "Garcia-Molina 1982";
const RING = "Chang & Roberts 1979";

export const logEvents = {
  called: (node) => ({
    eli5: `${node} asks: “Who is our captain?”`,
    expert: `${node} calls an election.`,
    source: `${BULLY}; ${RING}`,
  }),
  silenced: (node, { by }: { readonly by: NodeId }) => ({
    eli5: `${by} is taller and says: “I will see to it.” So ${node} keeps quiet.`,
    expert: `${node} has an OK from ${by}, which is stronger. It gives up and waits for the result.`,
    source: BULLY,
  }),
  swallowed: (node, { candidate }: { readonly candidate: NodeId }) => ({
    eli5: `${node} is taller than ${candidate} and throws its card away.`,
    expert: `${node} discards the candidacy of ${candidate}, which is weaker.`,
    source: RING,
  }),
  won: (node) => ({
    eli5: `${node} says: “I am the captain!”`,
    expert: `${node} becomes leader and announces it.`,
    source: `${BULLY}; ${RING}`,
    weight: "turn",
  }),
  followed: (node, { leader }: { readonly leader: NodeId }) => ({
    eli5: `${node} hears that ${leader} is captain.`,
    expert: `${node} accepts ${leader} as leader.`,
    weight: "detail",
  }),
  deposed: (node, { by }: { readonly by: NodeId }) => ({
    eli5: `${node} was a good captain, but ${by} is taller. So ${node} is captain no more.`,
    expert: `${by} deposes ${node}, which was leading and healthy.`,
    source: BULLY,
    weight: "turn",
  }),
} satisfies LogEvents;

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: OK_SILENCES,
    label: "OK silences",
    eli5: "If a taller friend answers, you keep quiet. Without it you call yourself captain all the same.",
    expert:
      "Bully: an OK from a stronger node ends one’s own candidacy. Off: the node ignores it and declares itself leader when its timeout ends.",
    source: "Garcia-Molina 1982",
    realWorld:
      "VRRP keeps it: a router that hears of a higher priority stays a backup. If these messages do not get through, the backup becomes a second master.",
  },
  {
    id: SWALLOW_SMALLER,
    label: "swallow smaller",
    eli5: "A tall friend throws the cards of shorter ones away. Without it every card comes back, and everybody is captain.",
    expert:
      "Ring: a node takes weaker candidates off the ring. Off: every candidacy comes back to its sender, and each declares itself leader.",
    source: "Chang & Roberts 1979",
    realWorld:
      "Token Ring keeps it: where several adapters claim to be the active monitor, one with a higher address puts its own in place of a lower one that comes by (IEEE 802.5, monitor contention).",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "algorithm",
    label: "Algorithm",
    help: "Whom a node asks: all that are stronger, or only the next one on the ring.",
    values: [
      { value: "bully", label: "Bully", help: "Everybody may ask everybody." },
      { value: "ring", label: "Ring", help: "Each node sends to the next one only." },
    ],
    atStart: true,
  },
  {
    id: "nodes",
    label: "Nodes",
    help: "How many nodes there are. The higher its number, the stronger a node.",
    values: ["6", "10", "100"].map((value) => ({ value, label: value })),
    range: integerRange(2, 100),
    atStart: true,
  },
  {
    id: "seats",
    label: "Ring order",
    help: "In which order the nodes sit on the ring. The bully does not care.",
    values: [
      { value: "mixed", label: "Random", help: "The seed deals the seats." },
      { value: "falling", label: "Descending", help: "Each is stronger than the next: the worst." },
      { value: "rising", label: "Ascending", help: "Each is weaker than the next: the best." },
    ],
    atStart: true,
  },
];
