/** Collects the facts for the picture of a larger household: its people and the timestamp in flight. */
import { figureMetric, type Illustration, type NodeId } from "#sdk";
import type { Letter } from "./machine.ts";
import type { Vector } from "./vector.ts";

export interface Household {
  readonly people: readonly { readonly id: NodeId }[];
  readonly letter: { readonly id: number; readonly vector: Vector } | null;
}

const PEOPLE = 6;

export const household = figureMetric(
  "household",
  ({ nodes, packets }): Illustration<Household> | null => {
    if (nodes.length !== PEOPLE) return null;
    const people = nodes.map(({ spec }) => ({ id: spec.id }));
    const [packet] = packets.values();
    const letter = packet ? { id: packet.id, vector: (packet.message as Letter).vector } : null;
    return {
      type: "illustration",
      name: "vector-clocks/household",
      title: "One entry for every friend",
      facts: { people, letter },
    };
  },
);
