/** Lists the messages and timers that are on hold, which means that they wait for the user to deliver or fire them. */
import { isInReach, type PacketFrame, type TimerFrame } from "../../worker/messages/frame.ts";
import { isHeld } from "./menu-actions.ts";
import type { Run } from "./run.ts";

export type HeldItem =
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

/** Returns whether any link or timer is on hold. */
export function isAnythingHeld({ network }: Run): boolean {
  return network.holdAll || network.holdTimers || network.held.length > 0;
}

/**
 * Returns the held messages and timers, in the order in which they would normally arrive or fire.
 *
 * @param about limits the list to the items that involve this node, unless it is null.
 */
export function listHeldItems(run: Run, about: string | null): readonly HeldItem[] {
  const found: HeldItem[] = [];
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
