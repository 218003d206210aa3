/** Finds the routine messages that would distract from a change of voters. */
import type { Assembly } from "../../../../lessons/raft-membership/illustrations.ts";
import type { Traveler } from "../../kit/index.ts";
import { isSplit } from "./reactions.ts";

/** Returns whether a lesson's picture leaves out this message. */
export function isNoise(
  { from, to, label, progress }: Traveler,
  messages: readonly Traveler[],
  { members, clients, councils }: Assembly,
): boolean {
  const ends = members.filter(({ id }) => id === from || id === to);
  // The simulator replicates a leader's refusal, which textbook Raft doesn't do.
  if (ends.some(({ isRefusing }) => isRefusing)) return true;
  // A new leader's remark comes before its no-op, and a quarrel between two leaders replaces it.
  if (label === "copy no-op") return progress < 0.05 || isSplit({ councils });
  // A learner's rejection only means that its log is empty.
  if (label.startsWith("no,")) return ends.some(({ isLearner }) => isLearner);
  if (label.startsWith("would"))
    return !ends.some(({ isRemoved, role }) => isRemoved && role === "asking");
  if (label !== "ok") return false;
  // A reply matters only if it answers a copy that someone is still waiting for.
  const cause = messages.findLast(
    (one) => one.fate === "arrived" && one.from === to && one.to === from,
  );
  return cause?.label === "heartbeat" || clients.every(({ state }) => state !== "waiting");
}
