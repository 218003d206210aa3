/** Scores how rare a gap is that's `z` deviations above the mean. */

/** Returns φ, with Börjesson and Sundberg's approximation of the tail. It uses logarithms, so it can't overflow. */
export const phiOf = (z: number): number =>
  Math.log10((0.661 * z + 0.339 * Math.sqrt(z * z + 5.51)) * Math.sqrt(2 * Math.PI)) +
  0.5 * z * z * Math.LOG10E;

/** Returns the odds of a gap that scores a whole number, such as “1 in 1,000” for 3. */
export const oddsOf = (phi: number): string =>
  `1 in ${(10 ** phi).toLocaleString("en-US", phi < 6 ? {} : { notation: "compact", compactDisplay: "long" })}`;

export function rarityOf(z: number): string {
  const phi = phiOf(z);
  if (phi > 6) return "Under 1 gap in a million: φ > 6";
  const oneIn = Math.round(Number((10 ** phi).toPrecision(2))).toLocaleString("en-US");
  return `1 gap in ${oneIn}: φ = ${(Math.floor(10 * phi) / 10).toFixed(1)}`;
}
