/**
 * Parses an integer. If a number can't represent it exactly (beyond 2^53), returns the original string so that distinct
 * integers stay distinct.
 */
export function integerOf(digits: string): number | string {
  const number = Number(digits);
  return Number.isSafeInteger(number) ? number : digits;
}
