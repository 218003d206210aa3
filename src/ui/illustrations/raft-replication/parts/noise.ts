/** Finds the messages that would distract from what a track is showing. */
import type { Train, Yard } from "../../../../lessons/raft-replication/illustrations.ts";
import type { Traveler } from "../../kit/index.ts";
import { endOf } from "./Row.tsx";
import { isAboutVotes, isReply } from "./traffic.ts";

/** Returns whether a message carries only the entries that a train already ends in. */
export function isRepeat({ label, from }: Traveler, { id, log, after, cargo }: Train): boolean {
  const last = log.at(-1);
  return (
    from !== id &&
    label.startsWith("copy") &&
    last !== undefined &&
    after?.index === last.index - cargo.length &&
    cargo.at(-1)?.term === last.term
  );
}

/** Returns whether a message brings no news, or belongs to an election that the picture isn't showing. */
export function isNoise(
  message: Traveler,
  train: Train,
  { focus, hub, isElecting }: Yard,
): boolean {
  const { label, from, to } = message;
  if (isAboutVotes(message))
    return (
      !isElecting ||
      (isReply(message) ? to : from) !== hub ||
      (focus === "entries" && label.startsWith("would"))
    );
  if (label === "heartbeat")
    return focus === "entries" || train.term > 1 || train.commitIndex >= endOf(train);
  // An acknowledgment gives way to an erased booking, unless the picture is about the replies.
  return (
    label === "ok" &&
    (train.matchIndex >= endOf(train) ||
      (focus !== "copies" && focus !== "check" && (to !== hub || train.erased !== null)))
  );
}
