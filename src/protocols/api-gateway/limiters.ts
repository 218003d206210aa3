/** Three ways to enforce a limit on requests per minute, as pure functions of one API key's counter. */
import { MINUTE, numberOf, type Micros, type NodeEvent, type Settings } from "#sdk";

export type Clocks = Pick<NodeEvent, "now" | "monotonic">;

/** What a limiter stores for a key; empty before the first request. */
export type Counter = readonly number[];

interface Limiter {
  /** Returns how many requests are allowed right now. For a token bucket, this can be fractional. */
  left(counter: Counter, clocks: Clocks): number;
  /** Returns the counter after one more request is allowed. */
  take(counter: Counter, clocks: Clocks): Counter;
  /** Returns the most requests that can be allowed within `span` µs, including both ends. */
  bound(span: Micros): number;
}

export const minuteOf = ({ now }: Clocks): number => Math.floor(now / MINUTE);

/** Stores the wall clock’s minute and a count. */
function fixedWindow(limit: number): Limiter {
  const used = ([minute, count = 0]: Counter, at: Clocks) => (minute === minuteOf(at) ? count : 0);
  return {
    left: (counter, at) => limit - used(counter, at),
    take: (counter, at) => [minuteOf(at), used(counter, at) + 1],
    bound: (span) => limit * (1 + Math.ceil(span / MINUTE)),
  };
}

/** Stores a level and its time. The capacity is `limit` tokens. A token is `MINUTE` units, so that refills are whole numbers. */
function tokenBucket(limit: number): Limiter {
  const full = limit * MINUTE;
  const level = ([stored = full, since = 0]: Counter, { monotonic }: Clocks) =>
    Math.min(full, stored + limit * (monotonic - since));
  return {
    left: (counter, at) => level(counter, at) / MINUTE,
    take: (counter, at) => [level(counter, at) - MINUTE, at.monotonic],
    bound: (span) => limit + Math.floor((limit * span) / MINUTE),
  };
}

/** Stores the time of each request that passed in the last 60 s. */
function slidingLog(limit: number): Limiter {
  const recent = (log: Counter, at: Clocks) => log.filter((time) => at.monotonic - time <= MINUTE);
  return {
    left: (log, at) => limit - recent(log, at).length,
    take: (log, at) => [...recent(log, at), at.monotonic],
    bound: (span) => limit * Math.max(1, Math.ceil(span / MINUTE)),
  };
}

const LIMITERS = { bucket: tokenBucket, window: fixedWindow, log: slidingLog };

/** Returns the limiter that the `limiter` and `limit` parameters select. */
export const limiterOf = ({ parameters }: Pick<Settings, "parameters">): Limiter =>
  LIMITERS[parameters["limiter"] as keyof typeof LIMITERS](numberOf(parameters["limit"]));
