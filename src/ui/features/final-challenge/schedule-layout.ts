/** Computes what a final challenge's schedule shows, and where. All times are in simulated µs. */
import {
  moveTimeOf,
  type FinalChallenge,
  type Round,
  type ScheduleMark,
} from "../../../worker/messages/plan.ts";

/** The space on each side of the axis's first and last times, as a share of the time between them. */
const MARGIN = 0.06;
/** A generous estimate of a label's size, in CSS pixels. */
const CHARACTER_WIDTH = 7.4;
const LABEL_PADDING = 16;
/** The room that each character of a stop's time needs, in CSS pixels. */
const TIME_CHARACTER_WIDTH = 7;

/** The times at the two ends of the schedule's axis. */
export interface Axis {
  readonly from: number;
  readonly to: number;
}

/** A row of marks. `round` is the index of their round, or null if every round has them. */
export interface MarkRow {
  readonly round: number | null;
  readonly marks: readonly ScheduleMark[];
}

/** A mark with a place for its label. */
export interface PlacedMark extends ScheduleMark {
  /** Which line of its row the label is on, counting from 0. */
  readonly line: number;
  /** Whether the label is on the left of its time, because it doesn't fit on the right. */
  readonly isFlipped: boolean;
}

/** Returns an axis that covers every mark and every time that a move can have. */
export function axisOf({ questions, rounds }: Pick<FinalChallenge, "questions" | "rounds">): Axis {
  const times = [
    ...questions
      .filter(({ isTimed }) => isTimed)
      .flatMap(({ options }) => options.flatMap((option) => moveTimeOf(option) ?? [])),
    ...rounds.flatMap(({ marks }) => marks.map(({ at }) => at)),
  ];
  const [first, last] = [Math.min(...times), Math.max(...times)];
  return { from: first - MARGIN * (last - first), to: last + MARGIN * (last - first) };
}

/** Returns where a time is on the axis, from 0 to 1. */
export function shareOf({ from, to }: Axis, time: number): number {
  return (time - from) / (to - from);
}

/** Returns a row for the marks that all rounds have, and then one for each round that has others. */
export function markRows(rounds: readonly Pick<Round, "marks">[]): readonly MarkRow[] {
  const isCommon = ({ at, text }: ScheduleMark): boolean =>
    rounds.every(({ marks }) => marks.some((mark) => mark.at === at && mark.text === text));
  return [
    { round: null, marks: rounds[0]!.marks.filter(isCommon) },
    ...rounds.map(({ marks }, round) => ({ round, marks: marks.filter((m) => !isCommon(m)) })),
  ].filter(({ marks }) => marks.length > 0);
}

/**
 * Puts each label on the first line where it overlaps no other.
 * @param width The axis's length, in CSS pixels.
 * @param room The distance from the start of the axis to the schedule's right edge, in CSS pixels.
 */
export function placeMarks(
  marks: readonly ScheduleMark[],
  axis: Axis,
  width: number,
  room: number,
): readonly PlacedMark[] {
  /** Where the last label on each line ends. */
  const ends: number[] = [];
  return marks
    .toSorted((a, b) => a.at - b.at)
    .map((mark) => {
      const x = width * shareOf(axis, mark.at);
      const length = CHARACTER_WIDTH * mark.text.length + LABEL_PADDING;
      const isFlipped = x + length > room;
      const start = isFlipped ? x - length : x;
      const free = ends.findIndex((end) => end <= start);
      const line = free < 0 ? ends.length : free;
      ends[line] = start + length;
      return { ...mark, line, isFlipped };
    });
}

/**
 * Returns where to center each stop's time so that it stays on the track, or null if any two would touch.
 * @param stops The track's stops, from left to right. Their positions and the track's `width` are in CSS pixels.
 */
export function placeTimes(
  stops: readonly { readonly x: number; readonly option: { readonly label: string } }[],
  width: number,
): readonly number[] | null {
  const sizes = stops.map(({ option }) => TIME_CHARACTER_WIDTH * option.label.length);
  const centers = stops.map(({ x }, i) =>
    Math.min(Math.max(x, sizes[i]! / 2), width - sizes[i]! / 2),
  );
  const room = Math.max(...sizes);
  const fits = stops
    .slice(1)
    .every(
      ({ x }, i) =>
        x - stops[i]!.x >= room && centers[i + 1]! - centers[i]! >= (sizes[i]! + sizes[i + 1]!) / 2,
    );
  return fits ? centers : null;
}
