import type { ParseOptions } from "./parse-options.ts";

/**
 * Thrown for a history that can't be checked. Carries a one-sentence reason and a 1-based line number (0 if no line
 * applies).
 */
export class HistoryError extends Error {
  override readonly name = "HistoryError";

  constructor(
    readonly line: number,
    readonly reason: string,
    /** Parse options that would avoid this error if the file were parsed again with them. */
    readonly remedy?: ParseOptions,
  ) {
    super(line > 0 ? `line ${line}: ${reason}` : reason);
  }
}
