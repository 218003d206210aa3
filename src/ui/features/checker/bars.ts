import type { Fault, HistoryOperation, Verdict } from "../../../worker/messages/checking.ts";

/** One operation, drawn as a bar in its process's row. Positions are fractions of the total width, from 0 to 1. */
export interface Bar {
  readonly op: HistoryOperation;
  readonly from: number;
  readonly to: number;
  /**
   * The right-hand limit for this bar's label. It's where the next bar in the row starts, or 1 if this is the last bar.
   */
  readonly labelEnd: number;
  /**
   * The operations that prove a violation are numbered from 1. This is the operation's number, or null if it isn't part
   * of the proof.
   */
  readonly evidenceNumber: number | null;
  /**
   * If the checker found a valid order, this is the operation's position in it, starting at 1. Otherwise, it's null.
   */
  readonly order: number | null;
}

export interface Line {
  readonly process: string;
  readonly bars: readonly Bar[];
}

export interface Bars {
  readonly lines: readonly Line[];
  /**
   * The start and end of the time axis, in simulated µs. If any operation lacks timestamps, the axis counts calls and
   * returns instead.
   */
  readonly from: number;
  readonly to: number;
  readonly timed: boolean;
  /**
   * The space available to the label of a narrow bar, as a fraction of the chart's width. The chart is stretched until
   * a label fits in this space. The value is the 25th percentile of all bars, reduced by up to half if a bar that
   * proves a violation has less space.
   */
  readonly narrow: number;
}

/**
 * Lays out operations as bars, with one row per process.
 *
 * @param until the playhead time in simulated µs, or null. The axis and any pending operations extend at least this
 * far.
 */
export function layOutBars(
  operations: readonly HistoryOperation[],
  verdict: Verdict | null,
  until: number | null,
): Bars {
  const timed = operations.every((op) => op.time !== undefined);
  const began = (op: HistoryOperation): number => (timed ? op.time!.called : op.called);
  const ended = (op: HistoryOperation): number | null => (timed ? op.time!.returned : op.returned);
  const from = Math.min(...operations.map(began));
  const last = Math.max(
    ...operations.map((op) => ended(op) ?? began(op)),
    timed ? (until ?? 0) : 0,
  );
  const span = Math.max(1, last - from) * 1.12;
  const toFraction = (at: number): number => (at - from) / span;
  const evidence = new Map((verdict?.evidence ?? []).map((id, i) => [id, i + 1]));
  const orders = new Map((verdict?.witness ?? []).map((id, i) => [id, i + 1]));
  const processes = [...new Set(operations.map((op) => op.process))];
  const lines = processes.map((process): Line => {
    const inOrder = operations
      .filter((op) => op.process === process)
      .toSorted((a, b) => a.called - b.called);
    return {
      process,
      bars: inOrder.map((op, i) => {
        const after = inOrder[i + 1];
        const labelEnd = after ? toFraction(began(after)) : 1;
        const end = op.outcome === "unknown" ? null : ended(op);
        return {
          op,
          from: toFraction(began(op)),
          to: end === null ? labelEnd : toFraction(end),
          labelEnd,
          evidenceNumber: evidence.get(op.id) ?? null,
          order: orders.get(op.id) ?? null,
        };
      }),
    };
  });
  const labelWidths = lines
    .flatMap((line) => line.bars.map((bar) => bar.labelEnd - bar.from))
    .toSorted((a, b) => a - b);
  const usual = labelWidths[Math.floor(labelWidths.length / 4)] ?? 1;
  const proof = lines.flatMap((line) => line.bars.filter((bar) => bar.evidenceNumber !== null));
  return {
    lines: lines.toSorted((a, b) => a.process.localeCompare(b.process, "en", { numeric: true })),
    from,
    to: from + span,
    timed,
    narrow: Math.max(
      usual / 2,
      proof.reduce((least, bar) => Math.min(least, bar.labelEnd - bar.from), usual),
    ),
  };
}

/** Returns the faults that overlap the chart, with `from` and `to` as fractions of its width. */
export function layOutFaultBands(
  faults: readonly Fault[],
  bars: Bars,
): readonly { label: string; from: number; to: number }[] {
  const toFraction = (at: number): number => (at - bars.from) / (bars.to - bars.from);
  return faults.flatMap((fault) => {
    const span = bars.timed ? fault.time : fault;
    if (!span) return [];
    const [from, to] = [
      Math.max(0, toFraction(span.from)),
      Math.min(1, toFraction(span.to ?? Infinity)),
    ];
    return from <= to ? [{ label: fault.label, from, to }] : [];
  });
}
