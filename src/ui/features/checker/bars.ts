import type { Fault, HistoryOperation, Verdict } from "../../../worker/messages/checking.ts";

/** One operation as a bar on its process's line. Places are shares of the whole width, 0 to 1. */
export interface Bar {
  readonly op: HistoryOperation;
  readonly from: number;
  readonly to: number;
  /** Where its words have to end. */
  readonly room: number;
  /** Which of the culprits it is, from 1; null when it is none. */
  readonly culprit: number | null;
  /** Its place in the order that explains everything, from 1; null when there is none. */
  readonly order: number | null;
}

export interface Line {
  readonly process: string;
  readonly bars: readonly Bar[];
}

export interface Bars {
  readonly lines: readonly Line[];
  /** What 0 and 1 mean: simulated µs where all operations have their times, else places among calls and returns. */
  readonly from: number;
  readonly to: number;
  readonly timed: boolean;
  /** How much room a narrow bar's words have: of four bars three have more; down to half of that for a culprit. */
  readonly narrow: number;
}

/** @param until how far the run has come, in simulated µs; what is still open is drawn up to there. */
export function barsOf(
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
  const share = (at: number): number => (at - from) / span;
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
        const room = after ? share(began(after)) : 1;
        const end = op.outcome === "unknown" ? null : ended(op);
        return {
          op,
          from: share(began(op)),
          to: end === null ? room : share(end),
          room,
          culprit: evidence.get(op.id) ?? null,
          order: orders.get(op.id) ?? null,
        };
      }),
    };
  });
  const rooms = lines
    .flatMap((line) => line.bars.map((bar) => bar.room - bar.from))
    .toSorted((a, b) => a - b);
  const usual = rooms[Math.floor(rooms.length / 4)] ?? 1;
  const proof = lines.flatMap((line) => line.bars.filter((bar) => bar.culprit !== null));
  return {
    lines: lines.toSorted((a, b) => a.process.localeCompare(b.process, "en", { numeric: true })),
    from,
    to: from + span,
    timed,
    narrow: Math.max(
      usual / 2,
      proof.reduce((least, bar) => Math.min(least, bar.room - bar.from), usual),
    ),
  };
}

/** The faults that fall into the picture, from and to as shares of its width. */
export function bandsOf(
  faults: readonly Fault[],
  bars: Bars,
): readonly { label: string; from: number; to: number }[] {
  const share = (at: number): number => (at - bars.from) / (bars.to - bars.from);
  return faults.flatMap((fault) => {
    const span = bars.timed ? fault.time : fault;
    if (!span) return [];
    const [from, to] = [Math.max(0, share(span.from)), Math.min(1, share(span.to ?? Infinity))];
    return from <= to ? [{ label: fault.label, from, to }] : [];
  });
}
