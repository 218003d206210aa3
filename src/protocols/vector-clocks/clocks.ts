/** Collects the facts for the lab's picture: everyone's clock, their latest receive, and the messages in flight. */
import { defineChecks, nodeSelectors, type Illustration, type NodeId } from "#sdk";
import type { Letter, Process, ProcessDisk, Receipt } from "./machine.ts";
import type { logEvents } from "./text.ts";
import { zero, type Vector } from "./vector.ts";

export interface Owner {
  readonly id: NodeId;
  readonly isDown: boolean;
  readonly clock: Vector;
  /** The latest receive since the process started. */
  readonly receipt: Receipt | null;
}

export interface Clocks {
  readonly owners: readonly Owner[];
  readonly mail: readonly { readonly id: number; readonly vector: Vector }[];
}

const PEOPLE = 3;
const processes = nodeSelectors<Process, Partial<ProcessDisk>>("process");

export const clocks = defineChecks<typeof logEvents>().defineMetric<
  Readonly<Record<NodeId, Receipt | null>>
>({
  id: "live-clocks",
  current: true,
  start: () => ({}),
  on: {
    log: {
      received: (receipts, receipt, { node }) => ({ ...receipts, [node]: receipt }),
      woke: (receipts, _, { node }) => ({ ...receipts, [node]: null }),
    },
  },
  // Every step returns a new object, because the picture also depends on the nodes and the messages.
  step: (receipts) => ({ ...receipts }),
  read: () => [],
  figure(receipts, { nodes, packets }): Illustration<Clocks> | null {
    if (nodes.length !== PEOPLE) return null;
    const owners = nodes.map((node): Owner => ({
      id: node.spec.id,
      isDown: node.status === "crashed",
      clock: processes.contextOrDisk(node).vector ?? zero(nodes.map(({ spec }) => spec.id)),
      receipt: receipts[node.spec.id] ?? null,
    }));
    const mail = [...packets.values()].map(({ id, message }) => ({
      id,
      vector: (message as Letter).vector,
    }));
    return {
      type: "illustration",
      name: "vector-clocks/clocks",
      title: "Who knows what about whom?",
      facts: { owners, mail },
    };
  },
});
