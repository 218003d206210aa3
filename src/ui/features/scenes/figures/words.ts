/** Where the words of a time line's spans have room, so that none lie on others. */

/** A span of a line, in shares of its width. */
export interface Worded {
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

export type Place = "inside" | "after" | "before" | "none";

/** The room around a word, in letters. */
const AROUND = 1.8;

/** Inside where they fit, else beside the span as far as its neighbours leave room. @param letters how many a whole line has room for */
export function placeWords(spans: readonly Worded[], letters: number): readonly Place[] {
  const needs = spans.map(({ text }) => (text.length + AROUND) / letters);
  // How far each gap between two spans is taken already by the words of the span before it.
  let taken = 0;
  return spans.map(({ from, to, text }, i) => {
    const need = needs[i]!;
    const before = from - taken;
    const after = (spans[i + 1]?.from ?? 1) - to;
    taken = to;
    if (text === "" || need <= to - from) return "inside";
    if (need <= after) {
      taken = to + need;
      return "after";
    }
    return need <= before ? "before" : "none";
  });
}
