/** Time helpers. All hosts share the machine's clock, which also timestamps the captured packets. */
import { setTimeout as sleep } from "node:timers/promises";

export const MS = 1_000;
export const SECOND = 1_000_000;

/** Returns the wall time in µs since the Unix epoch. */
export function now(): number {
  return Math.round((performance.timeOrigin + performance.now()) * MS);
}

/** Formats a duration in µs as text, such as “1.4 s”. */
export function seconds(duration: number): string {
  return `${(duration / SECOND).toFixed(1)} s`;
}

/** Thrown when a client times out after `limit` µs. */
export class NoAnswer extends Error {
  constructor(limit: number) {
    super(`no answer in ${limit / SECOND} s`);
  }
}

/** Resolves to the promise's value if it settles within `limit` µs. @throws NoAnswer otherwise. */
export function within<T>(limit: number, answer: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new NoAnswer(limit)), limit / MS);
    answer.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/**
 * Calls `poll` until it returns a truthy value, ignoring errors. Throws after two minutes; `what` describes the
 * condition.
 */
export async function until<T>(
  what: string,
  poll: () => Promise<T | false | undefined> | T | false | undefined,
): Promise<T> {
  const deadline = now() + 120 * SECOND;
  let cause: unknown;
  while (now() < deadline) {
    try {
      const answer = await within(10 * SECOND, Promise.resolve(poll()));
      if (answer) return answer;
    } catch (error) {
      cause = error;
    }
    await sleep(250);
  }
  throw new Error(`Timed out after two minutes of waiting until ${what}.`, { cause });
}
