/**
 * An integer as it is written. One that a number cannot hold exactly (beyond 2^53) stays a text, so that two different ones
 * stay different.
 */
export function integerOf(digits: string): number | string {
  const number = Number(digits);
  return Number.isSafeInteger(number) ? number : digits;
}
