/** Draws logs as tapes. Tapes beside nodes show the same range of indexes, so equal entries line up. */
import type { NodeFrame, Tape } from "../../../worker/messages/frame.ts";
import { grow, type Box } from "../geometry.ts";
import { entrySize, TAPE_INDEX_HEIGHT, TAPE_LABEL_WIDTH, type Anatomy } from "./anatomy.ts";
import { drawConflict } from "./insides.ts";
import type { Pen } from "./pen.ts";

/** The indexes that the tapes on the canvas cover. `end` is one past the last index. */
export interface TapeRange {
  readonly first: number;
  readonly end: number;
  /** The tape with the highest `authority`, if any tape has one. */
  readonly reference?: Tape | undefined;
}

/** The entries that are sliding in: those at or after each tape's previous end. `progress` goes from 0 to 1. */
export interface Slide {
  readonly ends: readonly number[];
  readonly progress: number;
}

export function endOf({ first, entries }: Tape): number {
  return first + entries.length;
}

export function tapeRangeOf(nodes: Iterable<NodeFrame>): TapeRange {
  let [first, end] = [Infinity, 0];
  let reference: Tape | undefined;
  for (const { view } of nodes) {
    if (!view.tapes) continue;
    for (const tape of view.tapes) {
      [first, end] = [Math.min(first, tape.first), Math.max(end, endOf(tape))];
      if ((tape.authority ?? -1) > (reference?.authority ?? -1)) reference = tape;
    }
  }
  return { first, end, reference };
}

/** Returns text that is equal for two ranges if every tape looks the same in both. */
export function rangeKey({ first, end, reference }: TapeRange): string {
  return `${first} ${end} ${reference?.first} ${reference?.entries.map(({ ink }) => ink).join()}`;
}

/** Returns whether a tape's entry conflicts, either by its own state or by differing from the reference tape. */
export function conflictsAt(tape: Tape, index: number, { reference }: TapeRange): boolean {
  const [own, other] = [tape, reference].map((one) => one?.entries[index - one.first]);
  if (own?.state === "conflict") return true;
  if (!own || !other || own.state === "consumed" || other.state === "consumed") return false;
  return own.ink !== other.ink;
}

/** Returns the indexes of one of a broker's tapes, including the empty slot at which a caught-up reader points. */
function ownRange(tape: Tape): TapeRange {
  const next = (tape.readers ?? []).map(({ offset }) => offset + 1);
  return { first: tape.first, end: Math.max(endOf(tape), ...next) };
}

/** Returns the frame with every reader whose node has crashed marked as failed. */
export function withFailedReaders(
  frame: NodeFrame,
  nodes: ReadonlyMap<string, NodeFrame>,
): NodeFrame {
  const crashed = ({ node }: { readonly node?: string }) =>
    node !== undefined && nodes.get(node)?.status === "crashed";
  if (!frame.view.tapes?.some(({ readers }) => readers?.some(crashed))) return frame;
  const tapes = frame.view.tapes.map((tape) => ({
    ...tape,
    readers: (tape.readers ?? []).map((one) => (crashed(one) ? { ...one, failed: true } : one)),
  }));
  return { ...frame, view: { ...frame.view, tapes } };
}

export function drawTapes(
  pen: Pen,
  { slots, kind, detail, room }: Anatomy,
  tapes: readonly Tape[],
  {
    range,
    slide,
    down,
    plain,
  }: { range: TapeRange; slide: Slide | undefined; down: boolean; plain: boolean },
): void {
  const { palette, ctx } = pen;
  const slot = slots.tapes!;
  const inside = kind === "broker";
  const size = entrySize(kind, detail, room.tapes!.wide);
  const left = slot.x + (inside ? TAPE_LABEL_WIDTH : 0);
  const top = slot.y + (inside ? 3 : TAPE_INDEX_HEIGHT);
  const count = Math.floor((slot.x + slot.width - left) / size.width);
  const step = (slot.height - (inside ? 0 : TAPE_INDEX_HEIGHT)) / room.tapes!.count;
  const quiet = { weight: 500, color: palette.ink3, max: size.width - 2 };
  if (!inside) pen.plate(slot);
  tapes.slice(0, room.tapes!.count).forEach((tape, row) => {
    const y = top + row * step;
    const shown = inside ? ownRange(tape) : range;
    const from = Math.max(shown.first, shown.end - count);
    const boxAt = (index: number): Box => ({
      x: left + (index - from) * size.width,
      y,
      width: size.width - 3,
      height: size.height,
    });
    if (inside && tape.label !== undefined)
      pen.text(tape.label, slot.x + 12, y + size.height / 2, {
        color: palette.ink2,
        max: TAPE_LABEL_WIDTH,
      });
    const behind = endOf(tape) <= from && from > shown.first;
    if (behind) {
      const text = tape.entries.length === 0 ? "empty" : `‹ ends at ${endOf(tape) - 1}`;
      pen.text(text, left, y + size.height / 2, { align: "left", color: palette.warning });
    }
    for (let index = from; index < from + count && !behind; index++) {
      const entry = tape.entries[index - tape.first];
      const box = boxAt(index);
      if (!entry) {
        pen.vacancy(grow(box, -1), 5);
        continue;
      }
      if (!inside && row === 0) {
        const dot = index < 10 ? " · " : "·";
        const tagged = entry.id ?? (entry.tag && `${index}${dot}${entry.tag}`);
        const label = tagged && !plain && pen.measure(tagged, quiet) <= quiet.max ? tagged : index;
        pen.text(String(label), box.x + box.width / 2, y - 9, quiet);
      }
      const entering = slide && index >= (slide.ends[row] ?? Infinity) ? 1 - slide.progress : 0;
      const pending = entry.state === "pending" || entry.state === "conflict";
      ctx.globalAlpha = 1 - entering;
      pen.chip({ ...box, x: box.x + entering * 14 }, entry.text, entry.ink, {
        pending,
        faded: down || entry.state === "consumed",
      });
      ctx.globalAlpha = 1;
      if (conflictsAt(tape, index, range)) drawConflict(pen, box);
      pen.sign(box, entry.title ?? `Entry ${index}: ${entry.text}`);
    }
    if (room.tapes!.readers)
      drawReaders(
        pen,
        tape,
        { x: left, y: y + size.height + 2, width: count * size.width, height: 0 },
        (index) => boxAt(index).x + size.width / 2 - 1.5,
        plain,
      );
  });
}

/**
 * Returns a reader's name with its lag, such as `Billing · lag 8`, or in `plain` words for a child. A reader on the last
 * entry has no lag to report.
 */
export function readerText(
  tape: Tape,
  { name, offset, failed }: NonNullable<Tape["readers"]>[number],
  plain = false,
): string {
  const lag = endOf(tape) - offset;
  const [down, behind] = plain ? ["asleep", `${lag} to go`] : ["down", `lag ${lag}`];
  return `${name}${failed ? ` ${down}` : ""}${lag > 1 ? ` · ${behind}` : ""}`;
}

/**
 * Draws a flag under each reader's offset. Flags that would overlap move apart, and their pointers stay in place.
 * The flag of a reader whose entry has scrolled off the tape points to the left.
 */
function drawReaders(
  pen: Pen,
  tape: Tape,
  line: Box,
  xOf: (index: number) => number,
  plain: boolean,
): void {
  const { palette } = pen;
  const readers = (tape.readers ?? []).toSorted((a, b) => a.offset - b.offset);
  const right = line.x + line.width;
  const widths = readers.map((reader) =>
    Math.min(line.width / readers.length - 3, pen.measure(readerText(tape, reader, plain)) + 14),
  );
  let free = line.x;
  readers.forEach((reader, i) => {
    const width = widths[i]!;
    const needed = widths.slice(i).reduce((sum, one) => sum + one + 3, 0);
    const tip = Math.max(line.x + 7, Math.min(right - 10, xOf(reader.offset)));
    const x = Math.max(free, Math.min(right - needed, tip - width / 2));
    free = x + width + 3;
    // A reader keeps its color when it overtakes another.
    const { fill, ink } = reader.failed
      ? { fill: palette.broken, ink: palette.surface }
      : palette.terms[tape.readers!.indexOf(reader) % 2 === 0 ? 7 : 5]!;
    const base = Math.max(x + 10, Math.min(x + width - 10, tip));
    if (xOf(reader.offset) > line.x)
      pen.path(`M${tip} ${line.y} L${base - 6} ${line.y + 8} L${base + 6} ${line.y + 8} Z`, {
        fill,
      });
    else if (i === 0)
      pen.path(`M${x - 11} ${line.y + 16.5} L${x + 4} ${line.y + 7} L${x + 4} ${line.y + 26} Z`, {
        fill,
      });
    pen.rect({ x, y: line.y + 7, width, height: 19 }, 6, { fill });
    pen.text(readerText(tape, reader, plain), x + width / 2, line.y + 16.5, {
      color: ink,
      max: width - 4,
    });
  });
}
