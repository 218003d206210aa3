/** Everything that waits for a hand, or will when it arrives: messages on held links, and held timers. Pure. */
import { isInReach, type PacketFrame, type TimerFrame } from "../../worker/messages/frame.ts";
import { isHeld } from "./menu-actions.ts";
import type { Run } from "./run.ts";

export type Deliverable =
  | {
      readonly type: "message";
      readonly key: string;
      readonly at: number;
      readonly packet: PacketFrame;
    }
  | {
      readonly type: "timer";
      readonly key: string;
      readonly at: number;
      readonly node: string;
      readonly timer: TimerFrame;
    };

/** Whether anything is held at all. */
export function isAnythingHeld({ network }: Run): boolean {
  return network.holdAll || network.holdTimers || network.held.length > 0;
}

/** In the order in which they would come by themselves. @param about only those that this node has a part in. */
export function deliverablesOf(run: Run, about: string | null): readonly Deliverable[] {
  const found: Deliverable[] = [];
  for (const packet of run.packets.values()) {
    const { id, from, to, arrives } = packet;
    if (!isInReach(packet) || !isHeld(run, from, to)) continue;
    if (about !== null && from !== about && to !== about) continue;
    found.push({ type: "message", key: `m${id}`, at: arrives, packet });
  }
  for (const node of run.network.holdTimers ? run.nodes.values() : []) {
    if (node.status !== "up" || (about !== null && node.id !== about)) continue;
    for (const timer of node.timers) {
      const key = `${node.id} ${timer.label}`;
      found.push({ type: "timer", key, at: timer.due, node: node.id, timer });
    }
  }
  return found.sort((a, b) => a.at - b.at || (a.key < b.key ? -1 : 1));
}
