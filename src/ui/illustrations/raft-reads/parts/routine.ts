/** Finds the messages between servers that change nothing in the picture. */
import type { Airport, Desk } from "../../../../lessons/raft-reads/illustrations.ts";
import type { Traveler } from "../../kit/index.ts";

const endOf = ({ log }: Desk): number => log.at(-1)?.index ?? 0;

/** Returns whether a message is a pre-vote or tells its receiver nothing new. A lease or a read's check needs every round. */
export function isRoutine({ from, to, label }: Traveler, { desks, usesLeases }: Airport): boolean {
  if (label.startsWith("would")) return true;
  const [sender, receiver] = [from, to].map((id) => desks.find((desk) => desk.id === id));
  if (!sender || !receiver || usesLeases || sender.check || receiver.check) return false;
  if (sender.term !== receiver.term) return false;
  if (label === "heartbeat") return receiver.commitIndex >= sender.commitIndex;
  if (label === "ok") return receiver.commitIndex >= endOf(sender);
  return label.startsWith("copy") && endOf(receiver) >= endOf(sender);
}
