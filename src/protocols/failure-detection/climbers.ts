/** Collects the facts for the lab's picture: every node's status, and what it thinks of each peer. */
import { figureMetric, readMonotonic, type Illustration, type Micros, type NodeId } from "#sdk";
import { deadlinesOf, members, timeoutOf } from "./machine.ts";

interface Opinion {
  readonly peer: NodeId;
  readonly isSuspected: boolean;
  /** When the peer's timeout expires, in simulated µs, or null if it isn't running. */
  readonly due: Micros | null;
  readonly timeout: Micros;
}

export interface Climbers {
  readonly climbers: readonly {
    readonly id: NodeId;
    readonly status: "up" | "paused" | "crashed";
    /** Empty after a crash. */
    readonly opinions: readonly Opinion[];
  }[];
}

const MAX_CLIMBERS = 3;

export const climbers = figureMetric(
  "climbers",
  ({ nodes, time }): Illustration<Climbers> | null => {
    if (nodes.length > MAX_CLIMBERS) return null;
    const all = nodes.map((node) => {
      const member = members.getContext(node);
      const opinions = member?.watches.map((watch) => {
        const left = deadlinesOf(member)(watch) - readMonotonic(node.clock, time);
        return {
          peer: watch.peer,
          isSuspected: watch.suspected,
          due: left === Infinity ? null : time + left,
          timeout: timeoutOf(member, watch),
        };
      });
      return { id: node.spec.id, status: node.status, opinions: opinions ?? [] };
    });
    return {
      type: "illustration",
      name: "failure-detection/climbers",
      title: "Is everyone all right?",
      facts: { climbers: all },
    };
  },
);
