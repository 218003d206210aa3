/**
 * A recording's twin: the script of the simulation that stands beside it. Its comments say how the two differ.
 *
 *     #row A new leader, after the cut                 a row of the table, and its two cells:
 *     #real 1.6 s <= time from SCRIPT partition to n3 BECOMES leader
 *     #simulated 1.9 s <= time from SCRIPT stall to n3 BECOMES leader
 *     #text Both wait for an election timeout.         a paragraph under the table
 *
 * What stands behind `<=` is a measure (`measure.ts`): the cell must begin with its result. All other comments are those of any prepared run.
 */
import type { Differences } from "../sdk/recorded.ts";
import { ScriptError } from "../sim/script.ts";

export interface Cell {
  readonly text: string;
  readonly measure: string;
  /** 1-based. */
  readonly line: number;
}

export interface Twin {
  /** With empty lines in the place of rows and paragraphs. */
  readonly script: string;
  readonly rows: readonly {
    readonly what: string;
    readonly real: Cell;
    readonly simulated: Cell;
  }[];
  readonly paragraphs: readonly string[];
}

/** @throws ScriptError */
export function readTwin(text: string): Twin {
  const lines = text.split("\n");
  const cell = (word: string, at: number): Cell => {
    const [, shown, measure] = new RegExp(`^#${word} (.+?) <= (.+)$`).exec(lines[at] ?? "") ?? [];
    if (shown === undefined || measure === undefined)
      throw new ScriptError(
        at + 1,
        `a row goes on with a line like “#${word} 3 <= count n1 BECOMES leader”`,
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

/** What the page shows of it. */
export function differencesIn({ rows, paragraphs }: Twin): Differences {
  return {
    rows: rows.map(({ what, real, simulated }) => ({
      what,
      real: real.text,
      simulated: simulated.text,
    })),
    paragraphs,
  };
}
