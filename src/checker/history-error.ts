import type { ParseOptions } from "./parse-options.ts";

/** A history that cannot be judged: one sentence, and the line that it is about (from 1; 0 when it is none). */
export class HistoryError extends Error {
  override readonly name = "HistoryError";

  constructor(
    readonly line: number,
    readonly sentence: string,
    /** The choice with which the file would be accepted. */
    readonly remedy?: ParseOptions,
  ) {
    super(line > 0 ? `line ${line}: ${sentence}` : sentence);
  }
}
