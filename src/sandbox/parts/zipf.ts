/** Draws keys with Zipf popularity. It avoids `Math.pow` and `Math.log`, whose results can differ between browsers. */
import { fraction, type RandomValue } from "#sdk";

const LN2 = 0.6931471805599453;

/** Returns the natural logarithm of a number of at least 1, from the series for 2 artanh(z). */
function log(x: number): number {
  let halvings = 0;
  let rest = x;
  for (; rest >= 2; rest /= 2) halvings++;
  const z = (rest - 1) / (rest + 1);
  let sum = 0;
  for (let n = 25; n > 0; n -= 2) sum = sum * z * z + 1 / n;
  return halvings * LN2 + 2 * z * sum;
}

/** Returns e to a power from 0 to 30, from its Taylor series. */
function exp(x: number): number {
  let result = 1;
  for (let n = 14; n > 0; n--) result = 1 + (result * x) / 64 / n;
  for (let squarings = 0; squarings < 6; squarings++) result *= result;
  return result;
}

/** A set of keys with their cumulative probabilities. */
export interface Popularity {
  readonly keys: readonly string[];
  readonly cumulative: Float64Array;
}

/** Lists `count` keys such as `item1`, of which the one at rank i has a probability proportional to 1 / i^skew. */
export function popularity(prefix: string, count: number, skew: number): Popularity {
  const cumulative = new Float64Array(count);
  let sum = 0;
  for (let i = 0; i < count; i++) cumulative[i] = sum += 1 / exp(skew * log(i + 1));
  return {
    keys: Array.from({ length: count }, (_, i) => `${prefix}${i + 1}`),
    cumulative: cumulative.map((part) => part / sum),
  };
}

export function drawKey({ keys, cumulative }: Popularity, random: RandomValue): string {
  const point = fraction(random);
  let low = 0;
  for (let high = keys.length - 1; low < high;) {
    const middle = (low + high) >> 1;
    if (cumulative[middle]! <= point) low = middle + 1;
    else high = middle;
  }
  return keys[low]!;
}
