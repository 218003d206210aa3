/** Positions the labels of a timeline's spans so that they don't overlap. */

/** A span on a timeline. `from` and `to` are fractions of the timeline's width. */
export interface LabeledSpan {
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

export type LabelPlacement = "inside" | "after" | "before" | "none";

/** The padding around a label, in characters. */
const PADDING = 1.8;

/**
 * Decides where each span's label goes on a timeline. It goes inside the span's bar if it fits, and otherwise next to
 * the bar if there is room.
 * @param letters The number of characters that fit across the timeline.
 */
export function placeLabels(
  spans: readonly LabeledSpan[],
  letters: number,
): readonly LabelPlacement[] {
  const needs = spans.map(({ text }) => (text.length + PADDING) / letters);
  // The right edge of the previous span, including its label.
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
