/** These functions tell whether the broker's copy of a job saved a fan from a crash. */
import type { Desk, Fan, Mailroom } from "../../../../protocols/message-queue/mailroom.ts";

/** Returns whether a fan got exactly one ticket, even though a worker crashed with their job. */
export const isRescued = ({ name, tickets }: Fan, { desks, isLab }: Mailroom): boolean =>
  !isLab &&
  tickets === 1 &&
  desks.some(({ job, work }) => work === "dropped" && job?.name === name);

/** Returns whether the job on a worker's desk is gone for good, because the broker has no copy either. */
export const isJobLost = ({ job }: Desk, { fans }: Mailroom): boolean =>
  fans.some(({ name, state }) => name === job?.name && state === "lost");

/** Returns how the latest fan's story ended, once the queue is empty. */
export function endingOf(facts: Mailroom): "rescued" | "lost" | null {
  const fan = facts.fans.at(-1);
  if (!fan || facts.queue.length > 0 || facts.isLab) return null;
  if (isRescued(fan, facts)) return "rescued";
  return fan.state === "lost" && fan.job === facts.lastStored && !facts.waitsForAck ? "lost" : null;
}
