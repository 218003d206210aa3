/** What nodes tell of themselves. For a child, they are friends who choose a captain: the tallest one. */
import type { NodeId } from "../../../kernel/behavior.ts";
import type { LogEvents } from "../../../protocols/notes.ts";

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
