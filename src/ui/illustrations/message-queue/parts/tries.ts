/** Counts the failed deliveries of a job, as the broker sees them. */
import type { Mailroom } from "../../../../protocols/message-queue/mailroom.ts";

export const MAX_TRIES = 3;

/** Returns how many deliveries timed out, or null unless the broker has a dead-letter queue and just one fan's job. */
export function failedTriesOf({ queue, dead, fans, isLab }: Mailroom): number | null {
  if (!dead || isLab || fans.length !== 1) return null;
  const [job] = queue;
  if (!job) return dead[0]?.tries ?? null;
  return job.visibleAt === null ? job.tries : job.tries - 1;
}
