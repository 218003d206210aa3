/** Turns the learner's moves into a space-time diagram, and checks it against the puzzle's goals. */
import type { Stone } from "../../../../protocols/lamport-clocks/trails.ts";
import { relativesOf } from "./relatives.ts";

/** A message, or a local event if it has no recipient. */
export interface Move {
  readonly from: string;
  readonly to: string | null;
}

export interface SketchedStone extends Pick<Stone, "node" | "stamp" | "previous" | "send"> {
  /** The index of the move that made it. */
  readonly move: number;
}

/** Returns the events of these moves, with their Lamport timestamps. */
export function stonesOf(moves: readonly Move[]): SketchedStone[] {
  const stones: SketchedStone[] = [];
  const add = (node: string, move: number, send: number | null): void => {
    const last = stones.findLastIndex((stone) => stone.node === node);
    const stamp = 1 + Math.max(stones[last]?.stamp ?? 0, stones[send ?? -1]?.stamp ?? 0);
    stones.push({ node, stamp, previous: last < 0 ? null : last, send, move });
  };
  for (const [i, { from, to }] of moves.entries()) {
    add(from, i, null);
    if (to !== null) add(to, i, stones.length - 1);
  }
  return stones;
}

/** Returns the indexes of Rosa's 2 and Paula's 4, with -1 for one that is missing, and a path between them, if any. */
export function targetsIn(stones: readonly SketchedStone[]) {
  const find = (id: string, number: number) =>
    stones.findIndex(({ node, stamp }) => node === id && stamp === number);
  const [low, high] = [find("r", 2), find("p", 4)];
  if (low < 0 || high < 0) return { low, high, path: [], goal: null };
  const reached = [low, ...relativesOf(stones, low).after];
  if (!reached.includes(high)) return { low, high, path: [], goal: "concurrent" } as const;
  const path = [high];
  while (path[0] !== low) {
    const { previous, send } = stones[path[0]!]!;
    path.unshift(previous !== null && reached.includes(previous) ? previous : send!);
  }
  return { low, high, path, goal: "path" } as const;
}
