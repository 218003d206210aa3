/** Chooses which of a picture's symbols its legend lists. */

/** A longer legend would compete with the lesson's text. */
const MAX_ENTRIES = 5;

/**
 * Returns the entries to list, and the new `history`. The learner knows the newest symbols the least, so they come first.
 *
 * @param drawn The entries of the symbols in the picture, in any order and with repeats.
 * @param history Every entry that has been drawn so far, newest first.
 */
export function chooseEntries(
  drawn: readonly string[],
  history: readonly string[],
): { readonly listed: readonly string[]; readonly history: readonly string[] } {
  const all = [...new Set(drawn.filter((entry) => !history.includes(entry))), ...history];
  return {
    listed: all.filter((entry) => drawn.includes(entry)).slice(0, MAX_ENTRIES),
    history: all,
  };
}
