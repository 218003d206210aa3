/**
 * Close-ups: figures that enlarge the one step that a scene is about, such as a comparison, a vote count, or a block's
 * contents. A metric supplies the data, and the UI lays it out, so nothing in a close-up can overlap.
 */
import type { Color } from "./figure.ts";
import type { Severity } from "./parts.ts";

/** Rows of cards, which arrows or symbols can join into a chain, a state machine, or an equation. */
export interface Cards {
  readonly type: "cards";
  readonly title: string;
  /** One to three rows. Cards in the same position line up in a column. */
  readonly rows: readonly CardRow[];
  /** The conclusion, in one short sentence. */
  readonly below?: string;
  /** Colors the conclusion. */
  readonly severity?: Severity;
}

export interface CardRow {
  /** A word or two on the row's left. */
  readonly label?: string;
  /** Null leaves a gap. */
  readonly cards: readonly (Card | null)[];
}

/** A card shows the parts that it has from top to bottom: title, picture and value, fields, tokens, meter, and stamp. */
export interface Card extends Color {
  readonly title?: string;
  /** The name of a picture in `public/emblems/`. */
  readonly emblem?: string;
  /** A number or a word or two, in large type. */
  readonly value?: string;
  /** Labeled values, one per line. */
  readonly fields?: readonly (Token & { readonly label: string })[];
  /** Things to count, such as votes, seats, or coins. They wrap after `tokensPerLine`, which defaults to 6. */
  readonly tokens?: readonly Token[];
  readonly tokensPerLine?: number;
  /** A progress bar from 0 to `max`, with an optional threshold. */
  readonly meter?: { readonly value: number; readonly max: number; readonly threshold?: number };
  /** A verdict of a word or two on the bottom edge, such as “picked.” It has the color of `severity`. */
  readonly stamp?: string;
  /** Outlines the card in green, amber, or red. */
  readonly severity?: Severity;
  /** `current` makes the card stand out, `idle` turns it gray, `open` dashes it, and `gone` strikes it through. */
  readonly state?: "current" | "idle" | "open" | "gone";
  /** What joins the card to the one on its left. */
  readonly link?: CardLink;
}

/** A chip of text, a picture, or both. One with neither is a dot. */
export interface Token extends Color {
  readonly text?: string;
  /** The name of a picture in `public/emblems/`. */
  readonly emblem?: string;
  /** Overrides the color. */
  readonly severity?: Severity;
  /** `current` makes the token stand out, `open` is an empty or unconfirmed place, and `gone` is struck through. */
  readonly state?: "current" | "open" | "gone";
}

export interface CardLink {
  /** `to` is an arrow that points right, `from` points left, and `broken` is a red cross. The others are written out. */
  readonly sign: "to" | "from" | "broken" | "+" | "−" | "×" | "=" | "≠" | "<" | ">" | "vs.";
  /** A word or two above the sign. */
  readonly text?: string;
}

/** A bar chart of amounts that are true right now, such as queue lengths or a histogram of latencies. */
export interface Bars {
  readonly type: "bars";
  readonly title: string;
  /** `columns` suits many bars with short labels, and `rows` suits a few with long ones. */
  readonly direction: "columns" | "rows";
  /** The amount that fills the chart. A larger one is cut off. Keep it fixed, so that two runs can be compared. */
  readonly max: number;
  readonly bars: readonly Bar[];
  /** A dashed line across all of the bars, such as a deadline or an average. */
  readonly line?: { readonly at: number; readonly text: string };
  /** The conclusion, in one short sentence. */
  readonly below?: string;
  /** Colors the conclusion. */
  readonly severity?: Severity;
}

export interface Bar extends Color {
  readonly label: string;
  readonly value: number;
  /** What to write at the end of the bar, such as “120 ms.” */
  readonly text?: string;
  /** Overrides the color. */
  readonly severity?: Severity;
  /** `current` makes the bar stand out, `idle` turns it gray, and `open` dashes one that is still growing. */
  readonly state?: "current" | "idle" | "open";
}
