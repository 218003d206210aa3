import { expect, test } from "vitest";
import { GOAL, ROUNDS, serve, type Game } from "./serve.ts";

function missesWith(start: Game, pick: (game: Game) => number): number {
  let game = start;
  while (game.next < game.reads.length) game = serve(game, pick(game));
  return game.misses.length;
}

const byLastRead =
  (choose: (...indexes: number[]) => number) =>
  ({ reads, slots, next }: Game): number => {
    const lastReads = slots.map((day) => reads.lastIndexOf(day, next));
    return lastReads.indexOf(choose(...lastReads));
  };
const [leastRecent, mostRecent] = [byLastRead(Math.min), byLastRead(Math.max)];

test("LRU meets the goal, and evicting in turn doesn't", () => {
  expect(missesWith(ROUNDS[0], leastRecent)).toBe(GOAL);
  expect(missesWith(ROUNDS[0], ({ misses }) => (misses.length - 1) % 3)).toBeGreaterThan(GOAL);
});

test("in a loop, LRU misses every read, and evicting the most recent menu meets the goal", () => {
  const loop = ROUNDS[1];
  expect(missesWith(loop, leastRecent)).toBe(loop.reads.length - loop.next);
  expect(missesWith(loop, mostRecent)).toBe(GOAL);
});
