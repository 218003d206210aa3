/**
 * A shard’s request queue. One worker serves it in order and needs the same time for each key. A batch of reads must be
 * finished within {@link MAX_WAIT} of its arrival, and the reads that don’t fit are shed, which bounds the queue.
 */
import { numberOf, SECOND, type Micros, type Settings } from "#sdk";
import type { ReceivedMessage } from "./messages.ts";

export const MAX_WAIT: Micros = SECOND;

export type Job = ReceivedMessage<"ClientRequest" | "Read">;

/** The job that the worker is serving, and how many of its keys the worker has time for. */
export interface Service {
  readonly job: Job;
  readonly count: number;
}

/** Returns the time that one read or write takes, in µs on the shard’s clock. */
const timePerKey = ({ parameters }: Settings) => SECOND / numberOf(parameters["speed"]);

/** Plans the service of a job that has `keys` keys on this shard. `now` is the shard’s monotonic clock. */
export function planService(shard: Settings, job: Job, keys: number, now: Micros): Service {
  const fitting = Math.floor((job.monotonic + MAX_WAIT - now) / timePerKey(shard));
  return { job, count: job.type === "Read" ? Math.max(0, Math.min(keys, fitting)) : keys };
}

/** Returns how long a service takes, in µs on the shard’s clock. */
export function durationOf(shard: Settings, { count }: Service): Micros {
  return Math.max(1, Math.round(count * timePerKey(shard)));
}
