import type { Fault, History, HistoryOperation } from "./operation.ts";
import type { Verdict } from "./verdict.ts";

/** The part of a history that a picture shows: all that verdicts speak of, and what lies around. */
export interface Excerpt {
  /** In the order of calls; their ids are those of the whole history. */
  readonly operations: readonly HistoryOperation[];
  /** How many the whole history has. */
  readonly of: number;
  readonly faults?: readonly Fault[];
}

/** A line of a file, by its number from 1. */
export interface Quote {
  readonly line: number;
  readonly text: string;
  readonly accused: boolean;
}

/** Of a longer line only so many characters are quoted. */
const QUOTED = 400;

/**
 * Every operation that a verdict names as a culprit, and `room` operations of the same keys around the first verdict's
 * accused one; where there is none, the latest.
 */
export function excerptOf(
  { operations, faults = [] }: History,
  verdicts: readonly Verdict[],
  room = 300,
): Excerpt {
  const of = operations.length;
  if (of <= room) return { operations, of, faults };
  const shown = new Set(verdicts.flatMap(({ evidence = [] }) => evidence));
  const { evidence = [], last = evidence.at(-1) } = verdicts[0] ?? {};
  const keys = new Set(evidence.map((id) => operations[id]!.key));
  const near = operations.filter((op) => keys.size === 0 || keys.has(op.key));
  const wanted = last === undefined ? Infinity : near.findIndex((op) => op.id === last) + room / 2;
  const end = Math.min(near.length, Math.max(room, wanted));
  for (const op of near.slice(Math.max(0, end - room), end)) shown.add(op.id);
  return { operations: operations.filter((op) => shown.has(op.id)), of, faults };
}

/** The lines on which the culprits ended: these have the answers. Lines that hold only a bracket, or many operations, are left out. */
export function quotesOf(
  { operations }: History,
  { evidence = [], last }: Verdict,
  file: string,
): readonly Quote[] {
  const lines = evidence.length === 0 ? [] : file.split("\n");
  return evidence
    .flatMap((id) => {
      const op = operations[id]!;
      const line = op.endLine ?? op.line ?? 0;
      const text = lines[line - 1]?.trim() ?? "";
      if (text.length < 3 || [id - 1, id + 1].some((other) => operations[other]?.line === line))
        return [];
      return [
        {
          line,
          text: text.length > QUOTED ? `${text.slice(0, QUOTED)}…` : text,
          accused: id === last,
        },
      ];
    })
    .sort((a, b) => a.line - b.line);
}
