/** Collects the facts for the picture of what each message lets its receiver know. */
import { figureMetric, nodeSelectors, type Illustration, type NodeId } from "#sdk";
import { GENERAL, type General } from "./machine.ts";

export interface Knowledge {
  readonly generals: readonly NodeId[];
  /** The number of the last message that arrived, or -1. The plan is message 0. */
  readonly received: number;
}

const generals = nodeSelectors<General>(GENERAL);

export const knowledge = figureMetric("knowledge", (world): Illustration<Knowledge> => {
  const known = generals
    .contexts(world)
    .map((general) => (general.last === null ? (general.lastNight ?? general) : general));
  const night = Math.max(...known.map((one) => one.night));
  const tonight = known.filter((one) => one.night === night);
  return {
    type: "illustration",
    name: "two-generals/knowledge",
    title: "Who knows the plan? Who knows that?",
    facts: {
      generals: generals.names(world),
      received: Math.max(-1, ...tonight.map((one) => one.received)),
    },
  };
});
