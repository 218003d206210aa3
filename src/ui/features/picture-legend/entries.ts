/** Chooses which of a picture's symbols its legend lists, and in what order. */

/** A longer legend would compete with the lesson's text. */
const MAX_ENTRIES = 5;

export interface Entries {
  readonly listed: readonly string[];
  /** Every entry that has been drawn so far, oldest first. */
  readonly history: readonly string[];
}

/**
 * Returns the entries for a picture at rest. Listed ones keep their order, and the others follow them. If there are too
 * many, the ones that the learner has known the longest are left out.
 *
 * @param drawn The entries of the symbols in the picture, in any order and with repeats.
 */
export function settleEntries(before: Entries, drawn: readonly string[]): Entries {
  const history = [...new Set([...before.history, ...drawn])];
  const chosen = history.filter((entry) => drawn.includes(entry)).slice(-MAX_ENTRIES);
  const kept = before.listed.filter((entry) => chosen.includes(entry));
  return { listed: [...new Set([...kept, ...chosen])], history };
}

/**
 * Returns the entries during playback, when no entry may move. A new one goes at the end. In a full list, it takes the
 * place of one that isn't `recent`, or else it waits.
 *
 * @param recent The entries that are drawn now or were a moment ago.
 */
export function extendEntries(before: Entries, recent: readonly string[]): Entries {
  const listed = [...before.listed];
  for (const entry of recent) {
    if (listed.includes(entry)) continue;
    const place =
      listed.length < MAX_ENTRIES
        ? listed.length
        : listed.findIndex((old) => !recent.includes(old));
    if (place >= 0) listed[place] = entry;
  }
  return { listed, history: [...new Set([...before.history, ...recent])] };
}
