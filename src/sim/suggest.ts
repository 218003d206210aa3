/**
 * Returns the known word that is closest to a mistyped one, or null if none is close enough.
 *
 * @param maxDistance - The maximum number of substitutions, deletions, insertions, and adjacent swaps (Damerau 1964).
 */
export function nearest(
  word: string,
  known: readonly string[],
  maxDistance = Math.max(2, Math.ceil(word.length / 2)),
): string | null {
  let best: string | null = null;
  let least = maxDistance + 1;
  for (const candidate of known) {
    const distance = editDistance(word.toLowerCase(), candidate.toLowerCase());
    if (distance < least) {
      least = distance;
      best = candidate;
    }
  }
  return best;
}

function editDistance(a: string, b: string): number {
  let before: readonly number[] = [];
  let row = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const substitute = row[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1);
      const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const swap = isSwap ? before[j - 2]! + 1 : Infinity;
      next.push(Math.min(substitute, swap, row[j]! + 1, next[j - 1]! + 1));
    }
    before = row;
    row = next;
  }
  return row[b.length]!;
}

/**
 * Returns an error message for an unknown word, such as `there is no node “n9”; did you mean “n5”?`. If no known word
 * is close, the message lists the valid ones.
 * @param what - The noun for the kind of word, such as `node`.
 */
export function unknownWord(what: string, word: string, known: readonly string[]): string {
  const shown = word.length > 40 ? `${word.slice(0, 40)}…` : word;
  const near = nearest(word.slice(0, 40), known);
  if (near !== null) return `there is no ${what} “${shown}”; did you mean “${near}”?`;
  if (known.length === 0) return `there is no ${what} “${shown}”; this lesson has none`;
  const list = `${known.slice(0, 12).join(", ")}${known.length > 12 ? ", …" : ""}`;
  return `there is no ${what} “${shown}”; known: ${list}`;
}
