/** The numbers of the `--term-N` color tokens that values use. Token 5 is too dull for a value. */
const COLORS = [1, 4, 2, 8, 6, 3, 7];
/** This seed gives different colors to words that lessons contrast, such as Park and Zoo. */
const SEED = 379103;
/** The words whose hashed colors would be too close to those of the words that they appear with, such as Oslo's green. */
const CHOSEN = new Map(
  Object.entries({
    rome: 4,
    lima: 2,
    atlantis: 6,
    dan: 7,
    wedding: 4,
    puppy: 2,
    kiwi: 7,
    nuts: 3,
    dee: 4,
    eli: 7,
    soup: 2,
  }),
);

/**
 * Returns the color of a value, as the number N of the CSS token `--term-N`. The color depends only on the text,
 * ignoring case, so the canvas, charts, and prose agree. Consecutive integers always get different colors.
 */
export function valueColor(value: string): number {
  if (/^\d{1,15}$/.test(value)) return COLORS[Number(value) % COLORS.length]!;
  const word = value.toLowerCase();
  let hash = SEED;
  for (const letter of word) hash = Math.imul(hash ^ letter.codePointAt(0)!, 16_777_619);
  return CHOSEN.get(word) ?? COLORS[(hash >>> 8) % COLORS.length]!;
}
