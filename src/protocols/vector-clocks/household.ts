/** Collects the facts for the picture of a larger household: everyone's clock, and the timestamp in flight. */
import { figureMetric, nodeSelectors, type Illustration, type NodeId } from "#sdk";
import type { Letter, Process, ProcessDisk } from "./machine.ts";
import { zero, type Vector } from "./vector.ts";

export interface Household {
  readonly people: readonly { readonly id: NodeId; readonly clock: Vector }[];
  readonly letter: { readonly id: number; readonly vector: Vector } | null;
}

const PEOPLE = 6;
const processes = nodeSelectors<Process, Partial<ProcessDisk>>("process");

export const household = figureMetric(
  "household",
  ({ nodes, packets }): Illustration<Household> | null => {
    if (nodes.length !== PEOPLE) return null;
    const people = nodes.map((node) => ({
      id: node.spec.id,
      clock: processes.contextOrDisk(node).vector ?? zero(nodes.map(({ spec }) => spec.id)),
    }));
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
