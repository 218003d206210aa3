/**
 * Parses a recording's simulated counterpart, which is a script that simulates the same experiment. Special comments
 * describe how the two differ. `#row` starts a table row, `#real` and `#simulated` are its cells, and `#text` is a
 * paragraph below the table:
 *
 * ```
 * #row Time to elect a new leader
 * #real 1.6 s <= time from SCRIPT partition to n3 BECOMES leader
 * #simulated 1.9 s <= time from SCRIPT stall to n3 BECOMES leader
 * #text Both wait for an election timeout.
 * ```
 *
 * The text after `<=` is a measure (see `measure.ts`), and the cell must begin with its result. Other comments work as
 * they do in any lesson script.
 */
import type { Differences } from "../sdk/recorded.ts";
import { ScriptError } from "../sim/script.ts";

export interface Cell {
  readonly text: string;
  readonly measure: string;
  /** The cell's 1-based line number in the script. */
  readonly line: number;
}

export interface SimulatedCounterpart {
  /**
   * The script with its `#row`, `#real`, `#simulated`, and `#text` lines left blank, so that line numbers don't change.
   */
  readonly script: string;
  readonly rows: readonly {
    readonly what: string;
    readonly real: Cell;
    readonly simulated: Cell;
  }[];
  readonly paragraphs: readonly string[];
}

/**
 * Parses the script that simulates a recording, separating its commands from its comparison table and text.
 * @throws ScriptError
 */
export function readCounterpart(text: string): SimulatedCounterpart {
  const lines = text.split("\n");
  const cell = (word: string, at: number): Cell => {
    const [, shown, measure] = new RegExp(`^#${word} (.+?) <= (.+)$`).exec(lines[at] ?? "") ?? [];
    if (shown === undefined || measure === undefined)
      throw new ScriptError(
        at + 1,
        `a row must continue with a line like “#${word} 3 <= count n1 BECOMES leader”`,
      );
    return { text: shown, measure, line: at + 1 };
  };
  const after = (word: string, line: string) =>
    line.startsWith(word) ? [line.slice(word.length)] : [];
  return {
    script: text.replaceAll(/^#(row|real|simulated|text) .*/gm, ""),
    rows: lines.flatMap((line, at) =>
      after("#row ", line).map((what) => ({
        what,
        real: cell("real", at + 1),
        simulated: cell("simulated", at + 2),
      })),
    ),
    paragraphs: lines.flatMap((line) => after("#text ", line)),
  };
}

/**
 * Returns the table and paragraphs that compare a recording with its simulation. The `<=` formulas in the table's cells
 * are left out.
 */
export function differencesIn({ rows, paragraphs }: SimulatedCounterpart): Differences {
  return {
    rows: rows.map(({ what, real, simulated }) => ({
      what,
      real: real.text,
      simulated: simulated.text,
    })),
    paragraphs,
  };
}
