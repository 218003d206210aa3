/** One clock for all hosts: the machine's, which also stamps the captured packets. */
import { setTimeout as sleep } from "node:timers/promises";

export const MS = 1_000;
export const SECOND = 1_000_000;

/** Wall µs since 1970. */
export function now(): number {
  return Math.round((performance.timeOrigin + performance.now()) * MS);
}

/** A duration in µs as texts tell it: “1.4 s”. */
export function seconds(duration: number): string {
  return `${(duration / SECOND).toFixed(1)} s`;
}

/** A client has given up after `limit` µs. */
export class NoAnswer extends Error {
  constructor(limit: number) {
    super(`no answer in ${limit / SECOND} s`);
  }
}

/** The answer, if it comes within `limit` µs. @throws NoAnswer */
export function within<T>(limit: number, answer: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new NoAnswer(limit)), limit / MS);
    answer.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/** Asks again and again, for two minutes at most, until `ask` answers something and does not throw. */
export async function until<T>(
  what: string,
  ask: () => Promise<T | false | undefined> | T | false | undefined,
): Promise<T> {
  const deadline = now() + 120 * SECOND;
  let cause: unknown;
  while (now() < deadline) {
    try {
      const answer = await within(10 * SECOND, Promise.resolve(ask()));
      if (answer) return answer;
    } catch (error) {
      cause = error;
    }
    await sleep(250);
  }
  throw new Error(`Waited two minutes in vain until ${what}.`, { cause });
}
