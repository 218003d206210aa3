/** Finds an attempt's moves, and decides what another move means once that attempt has failed. */
import type { BranchFrame } from "../../worker/messages/frame.ts";

type Interventions = BranchFrame["interventions"];
export type Move = Interventions[number];

/** Matches a move that changes a setting, up to its value. */
const SETTING = /^(set|rule|latency|clock|drift) \S+/;
/** Matches a setting or a lie, up to its value. Both last until they're changed. */
const LASTING = /^(set|rule|latency|clock|drift|lie \S+) \S+/;
/** Matches a move that doesn't depend on an earlier move, or on a message or a timer of the failed attempt. */
const INDEPENDENT = /^(crash|pause|cut|stall|partition|client|lie) /;

/** Returns the interventions that aren't part of the exercise's setup. Dragging a slider counts as one move. */
export function movesAmong(all: Interventions, setup: Interventions): readonly Move[] {
  const left = [...setup];
  const moves = all.filter(({ at, text }) => {
    const index = left.findIndex((step) => step.at === at && step.text === text);
    return index < 0 || void left.splice(index, 1);
  });
  return moves.filter((move, i) => !isReplacedBy(move, moves[i + 1]));
}

/** Returns whether `next` continues the same drag. Slowing a link and restoring it later are two moves. */
function isReplacedBy(move: Move, next: Move | undefined): boolean {
  const setting = SETTING.exec(move.text)?.[0];
  if (!setting || !next || setting !== SETTING.exec(next.text)?.[0]) return false;
  return setting.startsWith("set ") || move.at === next.at;
}

/**
 * Plans the attempt that a move starts. A setting applies from the beginning, along with the learner's other settings
 * if the task takes several moves. In a task of one move, another move takes the failed one's place and time.
 *
 * @param line The new move, as a script line without a time.
 * @param failed The failed attempt's moves, and when it began in simulated µs.
 * @returns The time to go back to and the lines to run then, or null if the learner must rewind and pick a moment.
 */
export function planRetry(
  line: string,
  failed: { readonly moves: readonly Pick<Move, "at" | "text">[]; readonly began: number },
  takesOneMove: boolean,
): { readonly at: number; readonly lines: readonly string[] } | null {
  const { moves, began } = failed;
  if (SETTING.test(line)) {
    const kept = takesOneMove
      ? []
      : moves.map(({ text }) => text).filter((text) => SETTING.test(text));
    return { at: began, lines: latestSettings([...kept, line]) };
  }
  return takesOneMove && INDEPENDENT.test(line)
    ? { at: moves[0]?.at ?? began, lines: [line] }
    : null;
}

/** Compares two script lines, which can name a link's ends in either order. */
export function isSameMove(a: string, b: string): boolean {
  return a === b || a === b.replace(/ (\w+)-(\w+)$/, " $2-$1");
}

/**
 * Returns whether an attempt has only some of the solution's moves, and no others. It failed because the learner
 * stopped to watch, so their next move should add to it.
 *
 * @param moves Script lines without times.
 * @param solution Script lines with times.
 */
export function isUnfinished(moves: readonly string[], solution: readonly string[]): boolean {
  const left = solution.map((line) => line.replace(/^at \S+ /, ""));
  const isPart = moves.every((move) => {
    const index = left.findIndex((line) => isSameMove(line, move));
    return index >= 0 && left.splice(index, 1).length > 0;
  });
  return isPart && left.length > 0;
}

/**
 * Returns the lines that restart an untimed exercise with a new move. The earlier moves stay until the attempt fails,
 * or until there would be more than the solution has. After that, only settings and lies stay, unless a task of one move failed.
 *
 * @param line The new move, as a script line without a time.
 * @param earlier The attempt's moves, in the same form.
 * @param attempt `size` is the number of moves in the solution.
 */
export function planRestart(
  line: string,
  earlier: readonly string[],
  { size, hasFailed }: { readonly size: number; readonly hasFailed: boolean },
): string[] {
  if (hasFailed && size === 1) return [line];
  const all = latestSettings([...earlier, line]);
  if (!hasFailed && all.length <= size) return all;
  return [...all.slice(0, -1).filter((text) => LASTING.test(text)), line];
}

/** Removes each move whose setting a later move changes again. */
function latestSettings(lines: readonly string[]): string[] {
  const settings = lines.map((text) => LASTING.exec(text)?.[0]);
  return lines.filter((_, i) => !settings[i] || settings.lastIndexOf(settings[i]) === i);
}
