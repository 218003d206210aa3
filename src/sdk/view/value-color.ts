/** The numbers of the `--term-N` color tokens that values use. Token 5 is too dull for a value. */
const COLORS = [1, 4, 2, 8, 6, 3, 7];
/** This seed gives different colors to words that lessons contrast, such as Park and Zoo. */
const SEED = 379103;

/**
 * Returns the color of a value, as the number N of the CSS token `--term-N`. The color depends only on the text,
 * ignoring case, so the canvas, charts, and prose agree. Consecutive integers always get different colors.
 */
export function valueColor(value: string): number {
  if (/^\d{1,15}$/.test(value)) return COLORS[Number(value) % COLORS.length]!;
  let hash = SEED;
  for (const letter of value.toLowerCase())
    hash = Math.imul(hash ^ letter.codePointAt(0)!, 16_777_619);
  return COLORS[(hash >>> 8) % COLORS.length]!;
}
